package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.notes.NoteKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * Follows which nodes are down, at the cost of one node's gossip view a minute. Start times alone cannot tell a rolling
 * restart from a power failure after which the nodes were started one by one.
 *
 * @param triedAt the last attempt to read the view
 * @param watchedAt the last successful one
 * @param gapEndedAt the end of the last time without a view
 * @param downNodes the addresses of the nodes that were down in the last view
 */
record OutageWatch(Instant triedAt, Instant watchedAt, Instant gapEndedAt, Set<String> downNodes) {
    static final NoteKey<OutageWatch> KEY = new NoteKey<>("outage-watch", OutageWatch.class);

    /** It is below the minute between two observations of a resting run, so that none is left out. */
    private static final Duration INTERVAL = Duration.ofSeconds(45);

    /** Machines that fail together, and whose nodes then start minutes apart, take about this long to return. */
    private static final Duration GAP = Duration.ofMinutes(5);

    static OutageWatch startAt(Instant now) {
        return new OutageWatch(Instant.EPOCH, now, Instant.EPOCH, Set.of());
    }

    boolean isDue(Instant now) {
        return !now.isBefore(triedAt.plus(INTERVAL));
    }

    OutageWatch withAttempt(Instant now) {
        return new OutageWatch(now, watchedAt, gapEndedAt, downNodes);
    }

    OutageWatch withView(Set<String> down, Instant now) {
        return new OutageWatch(now, now, findEndOfLastGap(now), down);
    }

    /** Returns whether an outage of several nodes has begun, changed or ended. */
    boolean isJointOutageChangedBy(Set<String> down) {
        return !down.equals(downNodes) && Math.max(down.size(), downNodes.size()) > 1;
    }

    Instant findEndOfLastGap(Instant now) {
        return now.isAfter(watchedAt.plus(GAP)) ? now : gapEndedAt;
    }
}
