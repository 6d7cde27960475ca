package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.engine.cassandra.streams.DefaultSourceAssignment;
import io.convoy.engine.cassandra.streams.RebuildNodes;
import io.convoy.engine.cassandra.streams.ReplicaRing;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import javax.management.ObjectName;

/**
 * Caches what every poll of one datacenter's rebuild would otherwise read or compute again: the ring members (for a few
 * seconds), the keyspace sizes, and the choice of which old node streams each range to each new node (until the ring
 * changes).
 *
 * <p>It also holds the trackers of the nodes' running rebuild calls and of their overload. These are kept per cluster,
 * because nodes of different clusters may have the same addresses.
 */
final class RebuildClusterCache {

    private static final long RING_TTL_NANOS = Duration.ofSeconds(10).toNanos();

    private final Map<Replication, CachedAssignment> assignmentsByReplication = new HashMap<>();
    private final Map<String, Long> keyspaceSizes = new HashMap<>();
    private final Map<String, Duration> paxosRepairTimes = new HashMap<>();
    private final RebuildCallTracker callTracker = new RebuildCallTracker();
    private final CallSizer callSizer = new CallSizer();
    private final NodeBacklogMonitor backlogMonitor = new NodeBacklogMonitor();
    private final Map<String, Future<Optional<String>>> cleanups = new ConcurrentHashMap<>();
    private Optional<CachedRing> cachedRing = Optional.empty();

    private record CachedRing(Ring ring, long readAtNanos) {}

    private record CachedAssignment(
            List<OwnedRange> ownedRanges, RangeSplit split, DefaultSourceAssignment assignment) {}

    /** Returns the running cleanups of {@link KeyspaceReset}, by node address. */
    Map<String, Future<Optional<String>>> cleanups() {
        return cleanups;
    }

    RebuildCallTracker callTracker() {
        return callTracker;
    }

    CallSizer callSizer() {
        return callSizer;
    }

    NodeBacklogMonitor backlogMonitor() {
        return backlogMonitor;
    }

    /** Returns the ring as any one node lists it. The result may be up to ten seconds old. */
    synchronized Ring getRing(ClusterConnections clusterConnections) {
        Optional<CachedRing> freshRing =
                cachedRing.filter(cached -> System.nanoTime() - cached.readAtNanos() < RING_TTL_NANOS);
        if (freshRing.isPresent()) {
            return freshRing.get().ring();
        }
        Ring ring = Ring.of(clusterConnections);
        cachedRing = Optional.of(new CachedRing(ring, System.nanoTime()));
        return ring;
    }

    /** Returns the whole minutes that a new node's first call for each keyspace is expected to take before it streams. */
    synchronized Map<String, Duration> getPaxosRepairTimes(
            RebuildDatacenter step, RebuildSnapshot snapshot, ClusterConnections clusterConnections) {
        if (!paxosRepairTimes.keySet().containsAll(step.keyspaces())) {
            String node = RebuildSnapshot.connectToAnyNode(clusterConnections, snapshot.nodes())
                    .address();
            if (RebuildStreamThrottle.canLimitPaxosRepair(clusterConnections, node)) {
                long tokens = getRing(clusterConnections).peers().stream()
                        .mapToLong(Peer::tokenCount)
                        .sum();
                SchemaReader.readKeyspaces(clusterConnections.connectToAnyNode()).stream()
                        .filter(keyspace -> step.keyspaces().contains(keyspace.name()))
                        .forEach(keyspace -> paxosRepairTimes.put(
                                keyspace.name(),
                                WorkRates.estimatePaxosRepair(
                                                keyspace,
                                                tokens,
                                                keyspace.replication().replicasIn(step.datacenter()),
                                                snapshot.hostIds().size())
                                        .truncatedTo(ChronoUnit.MINUTES)));
            }
            step.keyspaces().forEach(keyspace -> paxosRepairTimes.putIfAbsent(keyspace, Duration.ZERO));
        }
        return Map.copyOf(paxosRepairTimes);
    }

    /** Discards the cached ring, so that the next poll reads it again. */
    synchronized void invalidateRing() {
        cachedRing = Optional.empty();
    }

    /**
     * Returns the size of a keyspace on an average node. It is measured once, on one node.
     *
     * @param relativeShare that node's share of the ring divided by the average, which is far from 1 with few tokens
     */
    synchronized long getKeyspaceBytes(
            String keyspace, ClusterConnections clusterConnections, String node, DoubleSupplier relativeShare) {
        return keyspaceSizes.computeIfAbsent(keyspace, ignored -> {
            ObjectName metric = StorageService.toObjectName(
                    "org.apache.cassandra.metrics:type=Keyspace,keyspace=" + keyspace + ",name=LiveDiskSpaceUsed");
            Number bytes = (Number) clusterConnections.jmxNode(node).call(beans -> beans.getAttribute(metric, "Value"));
            return Math.round(bytes.doubleValue() / relativeShare.getAsDouble());
        });
    }

    /**
     * Returns the default choice of which old node streams each token range to each new node. The result is cached and
     * shared by all keyspaces with this replication.
     *
     * @param ranges the token ranges and their replicas, as a node lists them
     */
    synchronized DefaultSourceAssignment getDefaultAssignment(
            RebuildDatacenter step,
            Replication replication,
            List<OwnedRange> ranges,
            RangeSplit split,
            RebuildNodes nodes) {
        CachedAssignment cached = assignmentsByReplication.get(replication);
        // The range lists are long, but equals() is usually cheap because the caller passes the same list instance at
        // each poll.
        if (cached != null
                && cached.ownedRanges().equals(ranges)
                && cached.split().equals(split)
                && cached.assignment().matchesNodes(nodes)) {
            return cached.assignment();
        }
        requireKnownReplicas(ranges, nodes);
        DefaultSourceAssignment assignment = new DefaultSourceAssignment(
                new ReplicaRing(
                        replication.replicasIn(step.source()),
                        replication.replicasIn(step.datacenter()),
                        split.apply(filterTargetRanges(ranges, nodes))),
                nodes);
        assignmentsByReplication.put(replication, new CachedAssignment(ranges, split, assignment));
        return assignment;
    }

    /**
     * Throws if a range lists a replica that is not in the ring. This can happen because nodes learn of a ring change
     * at different times, and ranges are cached. Without the check, a node that the ranges list under an
     * outdated address would appear to own no ranges, and would count as fully rebuilt.
     */
    private static void requireKnownReplicas(List<OwnedRange> ranges, RebuildNodes nodes) {
        Set<String> unknownReplicas = ranges.stream()
                .flatMap(ownedRange -> ownedRange.replicas().stream())
                .filter(replica -> !nodes.racks().containsKey(replica))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!unknownReplicas.isEmpty()) {
            throw new UnreachableException("Ranges still belong to " + String.join(", ", unknownReplicas)
                    + ", which the ring does not list: not every node knows yet that the ring has changed");
        }
    }

    private static List<OwnedRange> filterTargetRanges(List<OwnedRange> ranges, RebuildNodes nodes) {
        return ranges.stream()
                .filter(ownedRange -> ownedRange.replicas().stream().anyMatch(nodes.targets()::contains))
                .toList();
    }
}
