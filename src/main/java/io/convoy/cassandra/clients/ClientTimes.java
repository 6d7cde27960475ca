package io.convoy.cassandra.clients;

import java.time.Duration;
import java.time.Instant;

/** The poll intervals and the quiet period that the client checks share. */
final class ClientTimes {

    /** The poll interval while a check waits for the operator. */
    static final Duration POLL = Duration.ofSeconds(5);

    /** The time without requests that a check requires if no periodic job is expected. */
    static final Duration SHORT_QUIET = Duration.ofSeconds(10);

    /**
     * The maximum time between samples. It is short enough to identify a client that connects for only a few minutes.
     */
    private static final Duration LONGEST_POLL = Duration.ofMinutes(1);

    private ClientTimes() {}

    static Duration pollUntil(Instant end, Instant now) {
        Duration remaining = Duration.between(now, end);
        return remaining.compareTo(LONGEST_POLL) < 0 ? remaining : LONGEST_POLL;
    }
}
