package io.convoy.web.api.runs;

import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The JSON form of one step of a run.
 *
 * @param kind the step's type, for example {@code set-replication}
 * @param undo the type of the step that reverses it in a rollback; absent if there is none
 * @param status PENDING, UNDER_WAY, DONE, FAILED, UNDOING or UNDONE
 * @param seconds the time from the first attempt in the current direction (forward or rollback) until the step ended,
 *     or until now
 * @param expected the planned duration
 * @param limit the duration after which the step needs an operator's attention
 * @param progress the progress of the running attempt
 * @param evidence what Convoy observed when the step finished
 * @param answerAs the name by which an answer must address this step, after an earlier gate has passed without its answer
 */
public record StepView(
        String id,
        String phase,
        String title,
        String kind,
        Optional<String> undo,
        String status,
        double seconds,
        Duration expected,
        Duration limit,
        Optional<Progress> progress,
        List<String> evidence,
        List<AttemptView> attempts,
        Optional<String> answerAs) {

    /**
     * One attempt at a step.
     *
     * @param direction FORWARD or BACK
     * @param result DONE or FAILED; absent while the attempt is running
     */
    public record AttemptView(
            int number,
            String direction,
            Optional<String> result,
            Instant startedAt,
            Optional<Instant> endedAt,
            List<String> notes) {}

    public static StepView of(StepReport step, Instant now) {
        List<Attempt> attempts = step.attempts();
        Optional<Attempt> lastAttempt = attempts.stream().reduce((first, second) -> second);
        return new StepView(
                step.planned().id().value(),
                step.planned().phase(),
                step.planned().title(),
                step.planned().apply().tag(),
                step.planned().undo().step().map(Step::tag),
                step.status().name(),
                lastAttempt
                        .map(latestAttempt -> computeElapsedSeconds(attempts, latestAttempt, now))
                        .orElse(0.0),
                step.planned().expected(),
                step.planned().limit(),
                lastAttempt.filter(Attempt::isOpen).flatMap(Attempt::progress),
                lastAttempt
                        .filter(attempt -> !attempt.isOpen())
                        .map(Attempt::notes)
                        .orElse(List.of()),
                attempts.stream().map(StepView::of).toList(),
                step.rules().requiredName());
    }

    private static double computeElapsedSeconds(List<Attempt> attempts, Attempt latestAttempt, Instant now) {
        Instant startedAt = attempts.stream()
                .filter(attempt -> attempt.direction() == latestAttempt.direction())
                .map(Attempt::startedAt)
                .min(Instant::compareTo)
                .orElse(latestAttempt.startedAt());
        return Duration.between(startedAt, latestAttempt.endedAt().orElse(now)).toMillis() / 1000.0;
    }

    private static AttemptView of(Attempt attempt) {
        return new AttemptView(
                attempt.number(),
                attempt.direction().name(),
                attempt.result().map(Enum::name),
                attempt.startedAt(),
                attempt.endedAt(),
                attempt.notes());
    }
}
