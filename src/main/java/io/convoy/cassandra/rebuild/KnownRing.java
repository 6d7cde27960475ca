package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.OwnedRange;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.streams.ReplicaRing;
import io.convoy.cassandra.streams.Sides;
import io.convoy.cassandra.streams.UsualReads;
import io.convoy.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.plan.model.Replication;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.management.ObjectName;

/**
 * Caches what the polls of one cluster's rebuild would otherwise read each time: the ring members for a few seconds,
 * the keyspace sizes, and the source assignments for as long as the ring is unchanged.
 *
 * <p>It also holds the calls and backlogs of the cluster's nodes. These are kept per cluster, because nodes of
 * different clusters may have the same addresses.
 */
final class KnownRing {

    private static final long FRESH_NANOS = Duration.ofSeconds(10).toNanos();

    private final Map<Replication, Made> usual = new HashMap<>();
    private final Map<String, Long> sizes = new HashMap<>();
    private final CallsUnderway underway = new CallsUnderway();
    private final NodeBacklogs backlogs = new NodeBacklogs();
    private Optional<Seen> seen = Optional.empty();

    private record Seen(Ring ring, long nanos) {}

    private record Made(List<OwnedRange> from, UsualReads reads) {}

    CallsUnderway underway() {
        return underway;
    }

    NodeBacklogs backlogs() {
        return backlogs;
    }

    /** Returns the ring as any one node lists it. The result may be up to ten seconds old. */
    synchronized Ring latest(ClusterConnections link) {
        Optional<Seen> fresh = seen.filter(last -> System.nanoTime() - last.nanos() < FRESH_NANOS);
        if (fresh.isPresent()) {
            return fresh.get().ring();
        }
        Ring ring = Ring.of(link);
        seen = Optional.of(new Seen(ring, System.nanoTime()));
        return ring;
    }

    /** Discards the cached ring, so that the next poll reads it again. */
    synchronized void doubt() {
        seen = Optional.empty();
    }

    /**
     * Returns the size of a keyspace on a node, as read by the first call. The sizes only serve to weigh keyspaces
     * against each other.
     */
    synchronized long bytes(String keyspace, ClusterConnections link, String node) {
        return sizes.computeIfAbsent(keyspace, ignored -> {
            ObjectName metric = StorageService.bean(
                    "org.apache.cassandra.metrics:type=Keyspace,keyspace=" + keyspace + ",name=LiveDiskSpaceUsed");
            return ((Number) link.jmxNode(node).ask(beans -> beans.getAttribute(metric, "Value"))).longValue();
        });
    }

    /**
     * Returns the default source assignment that all keyspaces with this replication share.
     *
     * @param ranges the token ranges and their replicas, as a node lists them
     */
    synchronized UsualReads usual(
            RebuildDatacenter step, Replication replication, List<OwnedRange> ranges, Sides sides) {
        Made last = usual.get(replication);
        // The comparison is usually cheap, because both lists are the same instance.
        if (last != null && last.from().equals(ranges) && last.reads().isOf(sides)) {
            return last.reads();
        }
        expectMembers(ranges, sides);
        UsualReads reads = new UsualReads(
                new ReplicaRing(replication.replicasIn(step.source()), replication.replicasIn(step.datacenter()), owned(ranges, sides)),
                sides);
        usual.put(replication, new Made(ranges, reads));
        return reads;
    }

    /**
     * Throws if a range lists a replica that is not in the ring. This can happen because nodes learn of a ring change
     * at different times and ranges are cached for a minute. A node that is listed under an outdated address would
     * appear to own no ranges and thus to be fully rebuilt.
     */
    private static void expectMembers(List<OwnedRange> ranges, Sides sides) {
        Set<String> strangers = ranges.stream()
                .flatMap(owned -> owned.replicas().stream())
                .filter(replica -> !sides.racks().containsKey(replica))
                .collect(Collectors.toCollection(TreeSet::new));
        if (!strangers.isEmpty()) {
            throw new UnreachableException("Ranges still belong to " + String.join(", ", strangers)
                    + ", which system.peers_v2 does not list: not every node knows yet that the ring has changed");
        }
    }

    private static List<OwnedRange> owned(List<OwnedRange> ranges, Sides sides) {
        return ranges.stream()
                .filter(owned -> owned.replicas().stream().anyMatch(sides.targets()::contains))
                .toList();
    }
}
