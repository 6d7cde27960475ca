package io.convoy.migration.plan.model;

/** What a run would leave unfinished if it stopped polling its step now. */
public enum WorkInFlight {
    NONE,
    /** A wait for a quiet time, which changes nothing, and would miss the clients that run only outside the windows. */
    WATCH,
    /** An operation that must not be interrupted, such as a decommission. */
    OPERATION,
    /** Clients that were asked to stop, and have not started again. */
    STOPPED_CLIENTS,
    /** A change that is being tried on some clients, and must be reversed if they stop. */
    CLIENT_TRIAL;

    /** Returns what a step has in flight from its start to its end, going forwards and outside a downtime. */
    public static WorkInFlight of(Step step) {
        if (step.isWatch()) {
            return WATCH;
        }
        return step.canBeInterrupted() ? NONE : OPERATION;
    }
}
