package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The run note from which the runner tells when each {@link PeriodicCheck} is due. It is stored, because any instance may make the next poll.
 *
 * @param calls the latest call by the simple name of the check; a check without one is due
 */
public record DueTimes(Map<String, Call> calls) {

    private static final NoteKey<DueTimes> KEY = new NoteKey<>("due-times", DueTimes.class);
    private static final Duration DELAY_AFTER_FAILURE = Duration.ofMinutes(1);

    /**
     * One call of a check.
     *
     * @param items the size of its reading
     * @param delay the time that replaces the row's interval once
     */
    public record Call(Instant at, long items, Optional<Duration> delay) {}

    /** Begins the check's interval again. A handler or proof that has made the same reading saves the check its own. */
    public static void recordReading(Class<? extends PeriodicCheck> check, long items, StepContext context) {
        save(check, new Call(context.now(), items, Optional.empty()), context);
    }

    /** Has the check called after the delay instead of its interval, for work in progress. */
    public static void requestCall(Class<? extends PeriodicCheck> check, Duration delay, StepContext context) {
        save(check, new Call(context.now(), 0, Optional.of(delay)), context);
    }

    /** After a failure or with work in progress, no further step and no point of no return passes without another call. */
    static boolean isDue(CheckRow row, Position position, StepContext context) {
        boolean isAtPointOfNoReturn = position.currentSteps(GeneralStep.PointOfNoReturn.class)
                .findAny()
                .isPresent();
        return row.interval()
                .flatMap(interval -> findCall(row.type(), context)
                        .filter(call -> call.delay.isEmpty()
                                || !(isAtPointOfNoReturn || call.at.isBefore(context.attemptStarted())))
                        .map(call -> call.at.plus(call.delay.orElse(
                                interval.base().plus(interval.perItem().multipliedBy(call.items))))))
                .filter(context.now()::isBefore)
                .isEmpty();
    }

    static void recordCall(CheckRow row, StepContext context) {
        row.interval().ifPresent(any -> save(row.type(), new Call(context.now(), 0, Optional.empty()), context));
    }

    static void recordFailure(CheckRow row, StepContext context) {
        row.interval()
                .ifPresent(
                        any -> save(row.type(), new Call(context.now(), 0, Optional.of(DELAY_AFTER_FAILURE)), context));
    }

    private static Optional<Call> findCall(Class<?> check, StepContext context) {
        return context.notes().find(KEY).map(times -> times.calls.get(check.getSimpleName()));
    }

    private static void save(Class<?> check, Call call, StepContext context) {
        Map<String, Call> calls =
                new TreeMap<>(context.notes().find(KEY).map(DueTimes::calls).orElse(Map.of()));
        calls.put(check.getSimpleName(), call);
        context.notes().put(KEY, new DueTimes(calls));
    }
}
