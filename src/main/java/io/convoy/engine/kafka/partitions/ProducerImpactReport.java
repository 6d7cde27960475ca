package io.convoy.engine.kafka.partitions;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds the measured producer latency and the current number of concurrent copies to the outcome of a poll.
 *
 * @param plannedCopies the number of partitions that the plan lets a broker copy at a time
 * @param canaryFailure the reason why the canary, Convoy's test producer that measures the latency, has no measurement
 *     although it is configured
 */
record ProducerImpactReport(int plannedCopies, ReassignmentConcurrency concurrency, Optional<String> canaryFailure) {

    Outcome addTo(Outcome outcome) {
        if (outcome instanceof Outcome.Waiting waiting) {
            Progress progressWithLatency =
                    appendDetail(waiting.progress(), Optional.of(concurrency.describe(plannedCopies)));
            return waiting.withProgress(appendDetail(
                    progressWithLatency, canaryFailure.map(reason -> "the canary has no result: " + reason)));
        }
        if (outcome instanceof Outcome.Done done) {
            List<String> evidence = new ArrayList<>(done.evidence());
            concurrency
                    .toEvidence(plannedCopies)
                    .or(() -> canaryFailure.map(reason -> "The canary has no result: " + reason))
                    .ifPresent(evidence::add);
            return new Outcome.Done(evidence);
        }
        return outcome;
    }

    private static Progress appendDetail(Progress progress, Optional<String> detail) {
        return detail.filter(text -> !text.isEmpty())
                .map(progress::appendDetail)
                .orElse(progress);
    }
}
