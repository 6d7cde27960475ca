package io.convoy.history.past;

import java.time.Duration;

/** The tolerances for the delay between an action and its audit entry. */
public final class GracePeriods {

    /**
     * The tolerance for decisions. A decision is recorded in the same transaction but not at the same instant, and a
     * hold takes effect within a second.
     */
    public static final Duration DECISION = Duration.ofSeconds(1);

    /** The time that the lease monitors have to release what an ended run has left behind. */
    public static final Duration LEASE_RELEASE = Duration.ofMinutes(1);

    private GracePeriods() {}
}
