package io.convoy.migration.execution.run;

import io.convoy.migration.plan.model.WorkInFlight;
import java.util.Set;

/** What can interrupt a step, and which work in flight is finished first. The runner and the forecast share this table. */
public enum InterruptionCause {
    /** A hold, a failing health check or an agreed date. */
    SCHEDULE(WorkInFlight.OPERATION, WorkInFlight.STOPPED_CLIENTS, WorkInFlight.CLIENT_TRIAL),
    /** No window is open, or a change freeze applies. */
    CLOSED_WINDOW(WorkInFlight.OPERATION, WorkInFlight.STOPPED_CLIENTS, WorkInFlight.CLIENT_TRIAL),
    WAVE_PAUSE(WorkInFlight.STOPPED_CLIENTS, WorkInFlight.CLIENT_TRIAL),
    /** The pause of one run is the operator's emergency stop, so it waits for nothing that depends on people. */
    RUN_PAUSE(WorkInFlight.CLIENT_TRIAL),
    /** A proof of a client gate fails. Only a step that can send its stopped applications back is still called. */
    CLOSED_GATE(WorkInFlight.STOPPED_CLIENTS),
    /** The step lacks an approved amendment, a readiness control or a place within a limit. */
    PREREQUISITE;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of returns an immutable set.
    private final Set<WorkInFlight> finishedFirst;

    InterruptionCause(WorkInFlight... finishedFirst) {
        this.finishedFirst = Set.of(finishedFirst);
    }

    public PollMode selectMode(WorkInFlight work) {
        if (this == CLOSED_WINDOW && work == WorkInFlight.WATCH) {
            return PollMode.WATCH;
        }
        return finishedFirst.contains(work) ? PollMode.WIND_DOWN : PollMode.OBSERVE;
    }
}
