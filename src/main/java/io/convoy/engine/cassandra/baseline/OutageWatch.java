package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.notes.NoteKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows which nodes are down, at the cost of one node's gossip view a minute. Start times alone cannot tell a rolling
 * restart from a power failure after which the nodes were started one by one.
 *
 * @param triedAt the last attempt to read the view
 * @param watchedAt the last successful one
 * @param gaps the latest times without a view
 * @param downNodes the addresses of the nodes that were down in the last view
 */
record OutageWatch(Instant triedAt, Instant watchedAt, List<Gap> gaps, Set<String> downNodes) {
    static final NoteKey<OutageWatch> KEY = new NoteKey<>("outage-watch", OutageWatch.class);

    /** It is below the minute between two observations of a resting run, so that none is left out. */
    private static final Duration INTERVAL = Duration.ofSeconds(45);

    /** Machines that fail together, and whose nodes then start minutes apart, take about this long to return. */
    static final Duration GAP = Duration.ofMinutes(5);

    /** More gaps than this do not fit between two readings of the counters. */
    private static final int MAX_GAPS = 8;

    record Gap(Instant from, Instant until) {
        boolean contains(Instant time) {
            return !time.isBefore(from) && !time.isAfter(until);
        }
    }

    static OutageWatch startAt(Instant now) {
        return new OutageWatch(Instant.EPOCH, now, List.of(), Set.of());
    }

    boolean isDue(Instant now) {
        return !now.isBefore(triedAt.plus(INTERVAL));
    }

    OutageWatch withAttempt(Instant now) {
        return new OutageWatch(now, watchedAt, gaps, downNodes);
    }

    OutageWatch withView(Set<String> down, Instant now) {
        return new OutageWatch(now, now, listGaps(now), down);
    }

    /** Returns whether an outage of several nodes has begun, changed or ended. */
    boolean isJointOutageChangedBy(Set<String> down) {
        return !down.equals(downNodes) && Math.max(down.size(), downNodes.size()) > 1;
    }

    List<Gap> listGaps(Instant now) {
        return now.isAfter(watchedAt.plus(GAP))
                ? Stream.concat(Stream.of(new Gap(watchedAt, now)), gaps.stream())
                        .limit(MAX_GAPS)
                        .toList()
                : gaps;
    }
}
