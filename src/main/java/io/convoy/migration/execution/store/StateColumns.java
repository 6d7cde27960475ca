package io.convoy.migration.execution.store;

import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Active;
import io.convoy.migration.execution.run.RunState.Direction;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link RunState} to and from the columns of the {@code run} table.
 *
 * @param stateName the state's name, such as {@code NEEDS_ATTENTION}
 * @param step the index in the migration plan of the current or next step; 0 if the run has not started or has ended
 * @param direction {@code FORWARD}, or {@code BACK} during a rollback
 * @param waitUntil when a waiting run is polled again; null in other states
 * @param reason why the run is in this state; may be empty
 */
public record StateColumns(
        String stateName,
        int step,
        String direction,
        @Nullable Instant waitUntil,
        String reason) {

    public static StateColumns of(RunState state) {
        int step = state instanceof Active active ? active.step() : 0;
        Direction direction = state instanceof Active active ? active.direction() : Direction.FORWARD;
        Instant until = state instanceof RunState.Waiting waiting ? waiting.until() : null;
        return new StateColumns(state.word(), step, direction.name(), until, state.reason());
    }

    public RunState toRunState() {
        Direction parsedDirection = Direction.valueOf(direction);
        return switch (stateName) {
            case "PENDING" -> new RunState.Pending();
            case "RUNNING" -> new RunState.Running(step);
            case "WAITING" -> new RunState.Waiting(step, parsedDirection, Objects.requireNonNull(waitUntil), reason);
            case "PAUSED" -> new RunState.Paused(step, parsedDirection, reason);
            case "ROLLING_BACK" -> new RunState.RollingBack(step);
            case "NEEDS_ATTENTION" -> new RunState.NeedsAttention(step, parsedDirection, reason);
            case "SUCCEEDED" -> new RunState.Succeeded();
            case "ROLLED_BACK" -> new RunState.RolledBack();
            case "ABANDONED" -> new RunState.Abandoned(reason);
            default -> throw new IllegalStateException("The database holds a run in the unknown state " + stateName);
        };
    }
}
