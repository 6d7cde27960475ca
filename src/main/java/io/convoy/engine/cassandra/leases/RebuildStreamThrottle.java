package io.convoy.engine.cassandra.leases;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.inventory.model.Cluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Throttles the streams of old nodes while a datacenter is rebuilt: to the rate in the plan, and further while client
 * latency is high. A change takes effect immediately, even on a rebuild call that runs for hours. The original limits
 * are restored when the step ends or the run pauses. Until then each original value is stored as a {@code Lease}, so
 * that it can be restored after a crash. The same holds for the limit on the new nodes' Paxos repairs.
 */
@Singleton
public class RebuildStreamThrottle extends LeaseRestorer {

    private static final long CHECK_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();
    /** The difference in MiB/s below which two limits count as equal: half a megabit, the unit before Cassandra 4.1. */
    private static final double TOLERANCE = 0.06;

    private final CassandraConnections connections;
    private final Map<ClusterName, Check> lastChecks = new ConcurrentHashMap<>();

    private record Check(long nanos, Optional<Long> bytesPerSecond) {}

    public RebuildStreamThrottle(Leases leases, CassandraConnections connections) {
        super(leases, "the streaming limits");
        this.connections = connections;
    }

    @Override
    public boolean isNeededWhileIdle(Cluster cluster) {
        return false;
    }

    @Override
    public List<Lease> selectOwnLeases(List<Lease> candidates) {
        return candidates.stream()
                .filter(lease -> lease.setting().endsWith("MebibytesPerSec") || isPaxosLease(lease))
                .toList();
    }

    /**
     * Applies the current limits to the nodes every ten seconds, and a changed rate at once. It must be called
     * repeatedly, because a restarted node reverts to its configured limits.
     */
    public void applyLimits(
            Cluster cluster,
            RunId run,
            Collection<String> nodes,
            Optional<Long> bytesPerSecond,
            AdaptiveConcurrencyLimit concurrencyLimit) {
        long now = System.nanoTime();
        Check lastCheck = lastChecks.get(cluster.name());
        if (lastCheck != null
                && lastCheck.bytesPerSecond().equals(bytesPerSecond)
                && now - lastCheck.nanos() < CHECK_INTERVAL_NANOS) {
            return;
        }
        lastChecks.put(cluster.name(), new Check(now, bytesPerSecond));
        StreamRateTarget rateTarget = StreamRateTarget.of(bytesPerSecond, concurrencyLimit);
        Map<String, List<Lease>> leasesByNode = groupByNode(selectOwnLeases(leases.listLeases(cluster.name())));
        if (!rateTarget.keepsOriginalLimits() || !leasesByNode.isEmpty()) {
            ClusterConnections clusterConnections = connections.forCluster(cluster);
            NodeResponses.queryAll(
                    nodes,
                    node -> applyNodeLimits(
                            clusterConnections,
                            cluster.name(),
                            run,
                            node,
                            leasesByNode.getOrDefault(node, List.of()),
                            rateTarget),
                    connections.executor());
        }
    }

    /**
     * Sets one node's stream limits according to {@code rateTarget}, and returns how many were changed. Their original
     * values are first recorded as leases, so that they can be restored.
     */
    private int applyNodeLimits(
            ClusterConnections clusterConnections,
            ClusterName cluster,
            RunId run,
            String node,
            List<Lease> heldLeases,
            StreamRateTarget rateTarget) {
        NodeStreamLimits limits = new NodeStreamLimits(clusterConnections, node);
        Map<String, Double> currentLimits = limits.readLimits();
        Map<String, Double> originalLimits = new HashMap<>(currentLimits);
        originalLimits.putAll(toOriginalLimits(heldLeases));
        Map<String, Double> targetLimits = rateTarget.computeLimits(originalLimits);
        Map<String, Double> changes = new HashMap<>(targetLimits);
        changes.entrySet()
                .removeIf(limit -> isSame(limit.getValue(), currentLimits.getOrDefault(limit.getKey(), -1.0)));
        if (!changes.isEmpty()) {
            // Record the node's original stream limits before changing them. The records (leases) are kept until the
            // step ends, because the node may have to be throttled again whenever client latency rises.
            leases.acquireLeases(cluster, createMissingLeases(run, node, originalLimits, targetLimits, heldLeases));
            limits.writeLimits(changes);
        }
        return changes.size();
    }

    private static List<Lease> createMissingLeases(
            RunId run,
            String node,
            Map<String, Double> originalLimits,
            Map<String, Double> targetLimits,
            List<Lease> heldLeases) {
        Set<String> leasedSettings =
                heldLeases.stream().map(Lease::setting).collect(Collectors.toCollection(HashSet::new));
        List<Lease> newLeases = new ArrayList<>();
        originalLimits.forEach((setting, original) -> {
            if (!leasedSettings.contains(setting) && !isSame(original, targetLimits.getOrDefault(setting, original))) {
                newLeases.add(new Lease(run, node, setting, Double.toString(original)));
            }
        });
        return newLeases;
    }

    /**
     * Limits the Paxos repair of a new node's next rebuild call to the given keyspaces. With Paxos v2, every call would
     * otherwise first repair each range of each table of all keyspaces, together with the old nodes.
     */
    public void limitPaxosRepair(Cluster cluster, RunId run, String node, Set<String> keyspaces) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        PaxosRepairExclusions exclusions = new PaxosRepairExclusions(clusterConnections.jmxNode(node));
        if (!canLimitPaxosRepair(clusterConnections, node)) {
            return;
        }
        Set<String> others = new HashSet<>(SchemaReader.readAllReplications(clusterConnections.cqlNode(node))
                .keySet());
        others.removeAll(keyspaces);
        Lease lease = new Lease(run, node, PaxosRepairExclusions.ATTRIBUTE, "");
        if (!leases.listLeases(cluster.name()).contains(lease)) {
            leases.acquireLeases(cluster.name(), List.of(lease));
        }
        exclusions.replace(others);
    }

    /** Returns whether the node uses Paxos v2, and its operator has set no limit. */
    public static boolean canLimitPaxosRepair(ClusterConnections clusterConnections, String node) {
        return clusterConnections.capabilities(node).has(NodeFeature.PAXOS_REPAIR)
                && new PaxosRepairExclusions(clusterConnections.jmxNode(node)).canReplace();
    }

    private static boolean isPaxosLease(Lease lease) {
        return lease.setting().equals(PaxosRepairExclusions.ATTRIBUTE);
    }

    private static Map<String, Double> toOriginalLimits(List<Lease> nodeLeases) {
        return nodeLeases.stream()
                .filter(lease -> !isPaxosLease(lease))
                .collect(Collectors.toMap(Lease::setting, lease -> Double.valueOf(lease.originalValue())));
    }

    private static boolean isSame(double first, double second) {
        return Math.abs(first - second) < TOLERANCE;
    }

    /**
     * Restores the original value of every stream limit that Convoy has changed on the cluster's nodes and not yet
     * restored.
     */
    public void restoreAllSettings(Cluster cluster) {
        lastChecks.remove(cluster.name());
        List<Lease> heldLeases = selectOwnLeases(leases.listLeases(cluster.name()));
        if (!heldLeases.isEmpty()) {
            restoreSettings(cluster, heldLeases);
        }
    }

    @Override
    public void restoreSettings(Cluster cluster, List<Lease> heldLeases) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        Set<String> members = Set.copyOf(Ring.of(clusterConnections).addresses());
        Map<String, List<Lease>> leasesByNode = groupByNode(heldLeases);
        List<Lease> leasesOfRemovedNodes = heldLeases.stream()
                .filter(lease -> !members.contains(lease.location()))
                .toList();
        if (!leasesOfRemovedNodes.isEmpty()) {
            leases.releaseLeases(cluster.name(), leasesOfRemovedNodes);
        }
        leasesByNode.keySet().retainAll(members);
        NodeResponses.queryAll(
                leasesByNode.keySet(),
                node -> {
                    List<Lease> nodeLeases = leasesByNode.getOrDefault(node, List.of());
                    new NodeStreamLimits(clusterConnections, node).writeLimits(toOriginalLimits(nodeLeases));
                    if (nodeLeases.stream().anyMatch(RebuildStreamThrottle::isPaxosLease)) {
                        new PaxosRepairExclusions(clusterConnections.jmxNode(node)).restore();
                    }
                    leases.releaseLeases(cluster.name(), nodeLeases);
                    return nodeLeases.size();
                },
                connections.executor());
    }

    private static Map<String, List<Lease>> groupByNode(List<Lease> heldLeases) {
        return heldLeases.stream().collect(Collectors.groupingBy(Lease::location, HashMap::new, Collectors.toList()));
    }
}
