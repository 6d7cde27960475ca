package io.convoy.cassandra.clients;

import java.time.Duration;
import java.time.Instant;

/** How often the checks of clients poll. */
final class ClientTimes {

    /** While a check waits for the operator. */
    static final Duration POLL = Duration.ofSeconds(5);

    /** The quiet time where no periodic job is expected. */
    static final Duration SHORT_QUIET = Duration.ofSeconds(10);

    /** A client that connects only for some minutes is still named. */
    private static final Duration LONGEST_POLL = Duration.ofMinutes(1);

    private ClientTimes() {}

    static Duration pollUntil(Instant end, Instant now) {
        Duration remaining = Duration.between(now, end);
        return remaining.compareTo(LONGEST_POLL) < 0 ? remaining : LONGEST_POLL;
    }
}
