package io.convoy.migration.plan.model;

/** What a run would leave unfinished if it stopped polling its step now. */
public enum WorkInFlight {
    NONE,
    /** An operation that must not be interrupted, such as a decommission. */
    OPERATION,
    /** Clients that were asked to stop, and have not started again. */
    STOPPED_CLIENTS,
    /** A change that is being tried on some clients, and must be reversed if they stop. */
    CLIENT_TRIAL
}
