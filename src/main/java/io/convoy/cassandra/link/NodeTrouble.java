package io.convoy.cassandra.link;

import java.time.Duration;
import java.time.Instant;

/**
 * The exponential backoff for a node whose last calls have all failed.
 *
 * @param failures the number of consecutive failures
 * @param retryAt the time before which nothing new is started on the node; gossip needs about 20 seconds to notice that
 *     a source is down
 * @param cause the cause of the last failure
 */
public record NodeTrouble(int failures, Instant again, String cause) {

    private static final Duration FIRST = Duration.ofSeconds(2);
    private static final int MOST_DOUBLINGS = 5;

    public static final NodeTrouble NONE = new NodeTrouble(0, Instant.EPOCH, "");

    public NodeTrouble and(String why, Instant now) {
        Duration pause = FIRST.multipliedBy(1L << Math.min(failures, MOST_DOUBLINGS));
        return new NodeTrouble(failures + 1, now.plus(pause), why);
    }
}
