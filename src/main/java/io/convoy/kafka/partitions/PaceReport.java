package io.convoy.kafka.partitions;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds the measured producer latency and the current concurrency to the outcome of a poll.
 *
 * @param plannedCopies the number of partitions that the plan lets a broker copy at a time
 * @param canaryFailure the reason why a configured canary has no measurement
 */
record PaceReport(int planned, MovePace pace, Optional<String> silence) {

    Outcome on(Outcome outcome) {
        if (outcome instanceof Outcome.Waiting waiting) {
            Progress felt = with(waiting.progress(), Optional.of(pace.words(planned)));
            return new Outcome.Waiting(
                    with(felt, silence.map(why -> "the canary has no result: " + why)), waiting.checkAgainAfter());
        }
        if (outcome instanceof Outcome.Done done) {
            List<String> evidence = new ArrayList<>(done.evidence());
            pace.evidence(planned)
                    .or(() -> silence.map(why -> "The canary has no result: " + why))
                    .ifPresent(evidence::add);
            return new Outcome.Done(evidence);
        }
        return outcome;
    }

    private static Progress with(Progress progress, Optional<String> more) {
        return more.filter(words -> !words.isEmpty()).map(progress::appendDetail).orElse(progress);
    }
}
