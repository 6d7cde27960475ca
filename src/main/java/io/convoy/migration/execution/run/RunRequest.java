package io.convoy.migration.execution.run;

import io.convoy.common.base.Actor;
import io.convoy.migration.execution.condition.ScheduleCode;
import java.util.Optional;

/**
 * An operator's request to pause or roll back a run that is in progress. It takes effect at the run's next safe point.
 */
public record RunRequest(Kind kind, Actor actor) {

    public enum Kind {
        PAUSE,
        /** The run's wave is paused or aborted. Unlike {@code PAUSE}, this waits until stopped clients run again. */
        PAUSE_WITH_WAVE,
        ROLL_BACK
    }

    /** Returns empty for a rollback, which reverses the work in flight instead of waiting for it. */
    public Optional<Interruption> toInterruption() {
        return switch (kind) {
            case PAUSE ->
                Optional.of(new Interruption(
                        InterruptionCause.RUN_PAUSE,
                        ScheduleCode.PAUSE_PENDING.toCondition("The run is being paused")));
            case PAUSE_WITH_WAVE ->
                Optional.of(new Interruption(
                        InterruptionCause.WAVE_PAUSE,
                        ScheduleCode.PAUSE_PENDING.toCondition("The run is being paused with its wave")));
            case ROLL_BACK -> Optional.empty();
        };
    }
}
