package io.convoy.cassandra.clients;

import java.time.Duration;
import java.time.Instant;

/** The poll intervals and the quiet period that the client checks share. */
final class ClientCheckIntervals {

    /** The poll interval while a check waits for the operator. */
    static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** The time without requests that a check requires if no periodic job is expected. */
    static final Duration SHORT_QUIET_PERIOD = Duration.ofSeconds(10);

    /**
     * The maximum time between samples. It is short enough to identify a client that connects for only a few minutes.
     */
    private static final Duration MAX_POLL_INTERVAL = Duration.ofMinutes(1);

    private ClientCheckIntervals() {}

    static Duration pollDelayUntil(Instant end, Instant now) {
        Duration remaining = Duration.between(now, end);
        return remaining.compareTo(MAX_POLL_INTERVAL) < 0 ? remaining : MAX_POLL_INTERVAL;
    }
}
