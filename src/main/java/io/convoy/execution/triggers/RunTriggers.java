package io.convoy.execution.triggers;

import io.convoy.base.RunId;
import java.time.Instant;

/**
 * Schedules the polls of runs. Each method joins the caller's transaction, so a run's state and its trigger are committed together,
 * and locks the run's row until that transaction ends.
 */
public interface RunTriggers {

    /** Schedules the next poll for the given time, or for now if a wake-up has been requested since the last claim. */
    void schedule(RunId run, Instant at);

    /** Requests a poll now. If a poll is in progress, another one follows it. */
    void wakeUp(RunId run);

    /** Stops polling a run that waits for an operator, unless a wake-up has been requested since the last claim. */
    void suspend(RunId run);

    /** Stops polling a run that has ended. */
    void remove(RunId run);

    /** Locks the run for a claim and consumes its wake-up. Returns false if another instance has taken the poll over. */
    boolean lockForClaim(FiredTrigger trigger);
}
