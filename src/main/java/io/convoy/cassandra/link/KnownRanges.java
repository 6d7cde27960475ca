package io.convoy.cassandra.link;

import io.convoy.cassandra.model.OwnedRange;
import io.convoy.plan.model.Replication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the token ranges and replicas of a cluster's keyspaces. An entry is reloaded when the ring or the keyspace's
 * replication changes. It also expires after a minute, because the queried node may learn of a change later than its
 * peers.
 */
public final class KnownRanges {

    private static final long LONGEST_NANOS = Duration.ofMinutes(1).toNanos();

    private final Map<String, Known> byKeyspace = new ConcurrentHashMap<>();
    private volatile Set<String> members = Set.of();

    /**
     * The ranges of one keyspace as one node reported them.
     *
     * @param bytes the size of the keyspace on that node's disks
     */
    public record Known(String ring, Replication replication, List<OwnedRange> ranges, long bytes, long nanos) {

        private boolean isOf(String now, Replication replicationNow) {
            return ring.equals(now) && replication.equals(replicationNow) && System.nanoTime() - nanos < LONGEST_NANOS;
        }
    }

    /** Clears the cache if the members' addresses have changed, because replicas are identified by address. */
    void remember(Set<String> addresses) {
        if (!members.equals(addresses)) {
            members = Set.copyOf(addresses);
            byKeyspace.clear();
        }
    }

    /**
     * Returns the cached ranges of a keyspace, or loads them from the given node.
     *
     * @param ringFingerprint the fingerprint of the current ring
     */
    public Known of(String keyspace, Replication replication, String ring, StorageService node) {
        Known known = byKeyspace.get(keyspace);
        if (known != null && known.isOf(ring, replication)) {
            return known;
        }
        Known fresh =
                new Known(ring, replication, node.ranges(keyspace), node.liveDiskSpace(keyspace), System.nanoTime());
        byKeyspace.put(keyspace, fresh);
        return fresh;
    }
}
