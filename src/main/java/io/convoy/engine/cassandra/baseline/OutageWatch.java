package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows which nodes are down, at the cost of one node's gossip view a minute. Start times show neither how long an outage
 * was, nor whether nodes that started one by one had failed together.
 *
 * @param triedAt the last attempt to read the view
 * @param watchedAt the last successful one
 * @param downSince the last time at which each down node was seen up, by host id
 */
record OutageWatch(Instant triedAt, Instant watchedAt, Map<String, Instant> downSince) {

    static final NoteKey<OutageWatch> KEY = new NoteKey<>("outages", OutageWatch.class);

    /** After this time without a view, nodes may have failed and returned unseen. */
    private static final Duration GAP = Duration.ofMinutes(5);

    /** A node has been down for up to this long before gossip says so. */
    private static final Duration DETECTION_TIME = Duration.ofMinutes(1);

    static OutageWatch load(RunNotes notes, Instant now) {
        return notes.find(KEY).orElseGet(() -> new OutageWatch(Instant.EPOCH, now, Map.of()));
    }

    boolean mayHaveNodeReturned(Set<String> down, Instant now) {
        return !down.containsAll(downSince.keySet()) || now.isAfter(watchedAt.plus(GAP));
    }

    OutageWatch withAttempt(Instant now) {
        return new OutageWatch(now, watchedAt, downSince);
    }

    OutageWatch withView(Set<String> down, Instant now) {
        return new OutageWatch(
                now,
                now,
                down.stream()
                        .collect(Collectors.toMap(
                                hostId -> hostId, hostId -> downSince.getOrDefault(hostId, watchedAt))));
    }

    /** Returns the earliest time at which a node can have failed that was away until the given time. */
    Instant findFailureTime(String hostId, Instant end) {
        return Collections.min(List.of(downSince.getOrDefault(hostId, watchedAt), end))
                .minus(DETECTION_TIME);
    }
}
