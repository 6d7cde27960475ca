package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * One row of a {@link CheckTable}.
 *
 * @param kind the interface through which the check is called; a class with several roles has a row for each
 * @param interval the time between two calls of a {@link PeriodicCheck}; empty for every poll
 */
public record CheckRow(
        Class<? extends Check> kind,
        Class<? extends Check> type,
        Set<Direction> directions,
        StepSelector steps,
        Optional<Interval> interval,
        Set<Option> options) {

    public static final Set<Direction> FORWARD = Set.of(Direction.FORWARD);
    public static final Set<Direction> BACK = Set.of(Direction.BACK);
    public static final Set<Direction> BOTH = Set.of(Direction.FORWARD, Direction.BACK);

    /** A deviation from the way in which the checks of a kind are called. */
    public enum Option {
        /** The precondition or preparation also runs for a step that was marked as done by hand. */
        DESPITE_OVERRIDE,
        /** The proof also protects the gates that a restored run may have passed, and must cope with one that was never reached. */
        ALSO_AT_FORGOTTEN_GATES,
        /** The task only keeps earlier work from expiring, which a pause or a hold must not stop. */
        ALSO_AT_REST,
        /** The task or watcher is left out unless the {@link ClusterIdentity} holds. */
        NEEDS_PLANNED_ID
    }

    /** A time that grows with the number of items, such as partitions, that the check has reported to {@link DueTimes}. */
    public record Interval(Duration base, Duration perItem, String item) {}

    public CheckRow {
        if (interval.isPresent() && !PeriodicCheck.class.isAssignableFrom(kind)) {
            throw new IllegalArgumentException(
                    type.getSimpleName() + " can hold a step back, so it must run in every poll");
        }
    }

    private CheckRow(
            Class<? extends Check> kind, Class<? extends Check> type, Set<Direction> directions, StepSelector steps) {
        this(kind, type, directions, steps, Optional.empty(), Set.of());
    }

    public static CheckRow precondition(
            Class<? extends StepPrecondition> type, Set<Direction> directions, StepSelector steps) {
        return new CheckRow(StepPrecondition.class, type, directions, steps);
    }

    public static CheckRow preparation(
            Class<? extends StepPreparation> type, Set<Direction> directions, StepSelector steps) {
        return new CheckRow(StepPreparation.class, type, directions, steps);
    }

    public static CheckRow guard(Class<? extends DeletionGuard> type, Set<Direction> directions, StepSelector steps) {
        return new CheckRow(DeletionGuard.class, type, directions, steps);
    }

    public static CheckRow proof(Class<? extends ClientGateProof> type, Set<Direction> directions, StepSelector steps) {
        return new CheckRow(ClientGateProof.class, type, directions, steps);
    }

    public static CheckRow bound(Class<? extends DowntimeBound> type, Set<Direction> directions, StepSelector steps) {
        return new CheckRow(DowntimeBound.class, type, directions, steps);
    }

    public static CheckRow decorator(
            Class<? extends HandlerDecorator> type, Set<Direction> directions, StepSelector steps) {
        return new CheckRow(HandlerDecorator.class, type, directions, steps);
    }

    public static CheckRow identity(
            Class<? extends ClusterIdentity> type, Set<Direction> directions, StepSelector steps) {
        return new CheckRow(ClusterIdentity.class, type, directions, steps);
    }

    public static CheckRow task(Class<? extends BackgroundTask> type, Set<Direction> directions, StepSelector steps) {
        return new CheckRow(BackgroundTask.class, type, directions, steps);
    }

    public static CheckRow watcher(Class<? extends RunWatcher> type, Set<Direction> directions, StepSelector steps) {
        return new CheckRow(RunWatcher.class, type, directions, steps);
    }

    public static CheckRow reviewer(
            Class<? extends OutcomeReviewer> type, Set<Direction> directions, StepSelector steps) {
        return new CheckRow(OutcomeReviewer.class, type, directions, steps);
    }

    public CheckRow every(Duration time) {
        return every(time, Duration.ZERO, "");
    }

    public CheckRow every(Duration base, Duration perItem, String item) {
        return new CheckRow(kind, type, directions, steps, Optional.of(new Interval(base, perItem, item)), options);
    }

    public CheckRow with(Option... newOptions) {
        return new CheckRow(kind, type, directions, steps, interval, Set.of(newOptions));
    }

    public boolean appliesAt(Position position) {
        return directions.contains(position.direction()) && steps.test().test(position);
    }
}
