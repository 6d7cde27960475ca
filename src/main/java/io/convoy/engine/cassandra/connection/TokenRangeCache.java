package io.convoy.engine.cassandra.connection;

import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Caches the token ranges and replicas of a cluster's keyspaces. An entry is reloaded when the ring or the keyspace's
 * replication changes. It also expires, because the queried node may learn of a change later than its peers: after a
 * minute at first, and then after as long as it has stayed the same. A large ring's list takes megabytes, so
 * keyspaces with the same replication share it.
 */
public final class TokenRangeCache {

    private static final long MIN_AGE_NANOS = Duration.ofMinutes(1).toNanos();

    private final Map<String, Listing> listingsByReplication = new ConcurrentHashMap<>();
    private final Map<String, Size> sizesByKeyspace = new ConcurrentHashMap<>();
    private volatile Set<String> members = Set.of();

    /**
     * The ranges of one keyspace as one node reported them.
     *
     * @param replicas all nodes that the ranges name
     * @param replicasByEndToken computed on first use, and only valid for Murmur3Partitioner
     * @param bytes the size of the keyspace on that node's disks
     */
    public record CachedRanges(
            List<OwnedRange> ranges,
            Set<String> replicas,
            Supplier<NavigableMap<Long, List<String>>> replicasByEndToken,
            long bytes) {

        private static CachedRanges of(List<OwnedRange> ranges) {
            Set<String> replicas = new HashSet<>();
            ranges.forEach(range -> replicas.addAll(range.replicas()));
            AtomicReference<NavigableMap<Long, List<String>>> index =
                    new AtomicReference<>(Collections.emptyNavigableMap());
            return new CachedRanges(
                    ranges,
                    Set.copyOf(replicas),
                    () -> index.updateAndGet(known -> known.isEmpty() ? indexByEndToken(ranges) : known),
                    0);
        }

        private static NavigableMap<Long, List<String>> indexByEndToken(List<OwnedRange> ranges) {
            NavigableMap<Long, List<String>> index = new TreeMap<>();
            ranges.forEach(range -> index.put(Long.valueOf(range.range().right()), range.replicas()));
            return Collections.unmodifiableNavigableMap(index);
        }

        private CachedRanges withBytes(long size) {
            return new CachedRanges(ranges, replicas, replicasByEndToken, size);
        }
    }

    /** The times, in nanoseconds, are those of the first and the latest reading of these ranges. */
    private record Listing(String ringFingerprint, CachedRanges value, long firstListedAt, long listedAt) {
        boolean isFresh(long now) {
            return now - listedAt < Math.max(MIN_AGE_NANOS, listedAt - firstListedAt);
        }
    }

    private record Size(List<String> placement, long bytes, long readAt) {}

    /** Clears the cache if the members' addresses have changed, because replicas are identified by address. */
    void updateMembers(Set<String> addresses) {
        if (!members.equals(addresses)) {
            members = new HashSet<>(addresses);
            listingsByReplication.clear();
            sizesByKeyspace.clear();
        }
    }

    /**
     * Returns the cached ranges of a keyspace, or loads them from the given node.
     *
     * @param ringFingerprint the fingerprint of the current ring
     */
    public CachedRanges getOrLoad(
            String keyspace, Replication replication, String ringFingerprint, StorageService node) {
        long now = System.nanoTime();
        // The options of an unsupported strategy are unknown, so its keyspaces share nothing.
        String key = replication + (replication.factors().isEmpty() ? keyspace : "");
        listingsByReplication.values().removeIf(known -> !known.ringFingerprint()
                .equals(ringFingerprint));
        Listing listing = listingsByReplication.get(key);

        if (listing == null || !listing.ringFingerprint().equals(ringFingerprint) || !listing.isFresh(now)) {
            List<OwnedRange> ranges = readRanges(
                    keyspace,
                    node,
                    listing == null ? List.of() : listing.value().ranges());
            listing = listing != null && listing.value().ranges().equals(ranges)
                    ? new Listing(ringFingerprint, listing.value(), listing.firstListedAt(), now)
                    : new Listing(ringFingerprint, CachedRanges.of(ranges), now, now);
            listingsByReplication.put(key, listing);
        }
        List<String> placement = List.of(ringFingerprint, key);
        Size size = sizesByKeyspace.get(keyspace);
        if (size == null
                || now - size.readAt() >= MIN_AGE_NANOS
                || !size.placement().equals(placement)) {
            size = new Size(placement, node.readLiveDiskSpace(keyspace), now);
            sizesByKeyspace.put(keyspace, size);
        }
        return listing.value().withBytes(size.bytes());
    }

    private static List<OwnedRange> readRanges(String keyspace, StorageService node, List<OwnedRange> known) {
        List<OwnedRange> ranges = node.readRanges(keyspace, known);
        if (ranges.isEmpty()) {
            // A repair of no ranges would succeed at once.
            throw new UnreachableException(node.address() + " lists no token range of " + keyspace);
        }
        return ranges;
    }
}
