package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.CheckFiles;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Finds damaged SSTables before they are copied. A rebuild streams whole files without verifying them, and up to
 * Cassandra 5.0.9 the receiver does not verify them either (CASSANDRA-21694). Damage on one disk would therefore be
 * copied to a second.
 *
 * <p>Each node verifies its keyspaces in name order, so its progress is the name of the last keyspace found intact, or
 * an empty string before the first. That progress is stored between polls in the step's memory.
 */
@Singleton
public final class CheckFilesHandler implements StepHandler<CheckFiles, CheckedFiles> {

    /** The time for which one poll starts and awaits checks before it returns. */
    private static final Duration POLL_BUDGET = Duration.ofSeconds(3);

    private static final Duration ACTIVE_POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(5);

    private final CassandraConnections connections;
    private final Map<ClusterConnections, Map<String, NodeFileCheck>> checksByCluster =
            Collections.synchronizedMap(new WeakHashMap<>());

    public CheckFilesHandler(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(CheckFiles step, StepContext context, StepMemory<CheckedFiles> memory) {
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        Ring ring = Ring.of(clusterConnections);
        List<Peer> nodes = step.listDatacenters().stream()
                .flatMap(datacenter -> ring.peersIn(datacenter).stream())
                .toList();
        NavigableSet<String> keyspaces =
                new TreeSet<>(SchemaReader.readReplications(clusterConnections.connectToAnyNode())
                        .keySet());
        keyspaces.retainAll(new HashSet<>(step.keyspaces()));
        Map<String, String> lastCheckedByHostId =
                new TreeMap<>(memory.get().orElse(CheckedFiles.NONE).lastCheckedByHostId());
        Set<String> liveNodes = GossipView.readFromFirstReachable(ring.addresses(), clusterConnections)
                .liveNodes();

        Map<String, NodeFileCheck.CheckStatus> statusByNode =
                advanceChecks(clusterConnections, nodes, keyspaces, lastCheckedByHostId, liveNodes);
        nodes.forEach(node -> {
            NodeFileCheck.CheckStatus status = statusByNode.get(node.address());
            if (status != null) {
                lastCheckedByHostId.put(node.hostId(), status.lastChecked());
            }
        });
        memory.set(new CheckedFiles(lastCheckedByHostId));
        Outcome outcome = decideOutcome(step, nodes, keyspaces, lastCheckedByHostId, statusByNode);
        boolean isAtWork = checksByCluster.getOrDefault(clusterConnections, Map.of()).entrySet().stream()
                .anyMatch(check -> statusByNode.containsKey(check.getKey())
                        && check.getValue().isAtWork());
        return isAtWork && outcome instanceof Outcome.Waiting waiting
                ? new Outcome.Waiting(waiting.progress().withAdvancedAt(context.now()), waiting.checkAgainAfter())
                : outcome;
    }

    /** Advances the file checks on one rack at a time, so that the replicas in the other racks keep serving clients. */
    private Map<String, NodeFileCheck.CheckStatus> advanceChecks(
            ClusterConnections clusterConnections,
            List<Peer> nodes,
            NavigableSet<String> keyspaces,
            Map<String, String> lastCheckedByHostId,
            Set<String> liveNodes) {
        Map<String, NodeFileCheck> checksByNode =
                checksByCluster.computeIfAbsent(clusterConnections, ignored -> new ConcurrentHashMap<>());
        List<Peer> unfinishedNodes = nodes.stream()
                .filter(node -> liveNodes.contains(node.address()))
                .filter(node -> keyspaces.higher(lastCheckedByHostId.getOrDefault(node.hostId(), "")) != null)
                .toList();
        AdaptiveConcurrencyLimit concurrencyLimit =
                clusterConnections.updateConcurrencyLimit(liveNodes, connections.executor());
        List<String> activeNodes = selectNextRack(unfinishedNodes).stream()
                .limit(concurrencyLimit.scaleTo(nodes.size()))
                .map(Peer::address)
                .toList();
        Map<String, String> lastCheckedByAddress = unfinishedNodes.stream()
                .collect(Collectors.toMap(Peer::address, node -> lastCheckedByHostId.getOrDefault(node.hostId(), "")));
        long deadline = System.nanoTime() + POLL_BUDGET.toNanos();
        return NodeResponses.queryAll(
                        activeNodes,
                        address -> checksByNode
                                .computeIfAbsent(
                                        address,
                                        ignored -> new NodeFileCheck(
                                                () -> clusterConnections.capabilities(address), () -> clusterConnections
                                                        .capabilities(address)
                                                        .isVerifyingFiles()))
                                .advance(
                                        lastCheckedByAddress.getOrDefault(address, ""),
                                        keyspaces,
                                        !concurrencyLimit.isLatencyHigh(),
                                        deadline),
                        connections.executor())
                .results();
    }

    /** Returns the nodes of each datacenter's first rack that still has files to check. */
    static List<Peer> selectNextRack(List<Peer> unfinishedNodes) {
        Map<String, String> racks = unfinishedNodes.stream()
                .collect(Collectors.toMap(
                        Peer::datacenter, Peer::rack, BinaryOperator.<String>minBy(Comparator.naturalOrder())));
        return unfinishedNodes.stream()
                .filter(node -> node.rack().equals(racks.get(node.datacenter())))
                .toList();
    }

    private static Outcome decideOutcome(
            CheckFiles step,
            List<Peer> nodes,
            NavigableSet<String> keyspaces,
            Map<String, String> lastCheckedByHostId,
            Map<String, NodeFileCheck.CheckStatus> statusByNode) {
        String datacenters = String.join(" and ", step.listDatacenters());
        List<String> damageReports = describeFailures(statusByNode, true);
        List<String> transientFailures = describeFailures(statusByNode, false);
        if (damageReports.isEmpty() && !transientFailures.isEmpty()) {
            return new Outcome.PollFailed("Files of " + datacenters + " could not be checked: "
                    + String.join("; ", transientFailures) + ". What was whole is not checked again");
        }
        if (!damageReports.isEmpty()) {
            return Outcome.giveUp(
                    CassandraCode.FILES_DAMAGED,
                    "Files of " + datacenters + " are damaged: "
                            + String.join("; ", damageReports)
                            + ". None of them has been copied. On a node with a damaged file run 'nodetool scrub KEYSPACE"
                            + " TABLE', then 'nodetool repair --full KEYSPACE TABLE', which brings back what scrub had to"
                            + " leave out; then retry. What was whole is not checked again");
        }
        long totalChecks = (long) nodes.size() * keyspaces.size();
        long completedChecks = nodes.stream()
                .mapToLong(node -> keyspaces
                        .headSet(lastCheckedByHostId.getOrDefault(node.hostId(), ""), true)
                        .size())
                .sum();
        if (completedChecks == totalChecks) {
            return Outcome.done("All files of " + Plurals.format(keyspaces.size(), "keyspace") + " on "
                    + Plurals.format(nodes.size(), "node") + " of " + datacenters
                    + " have the checksums that were written with them");
        }
        return new Outcome.Waiting(
                Progress.of(
                        "Files of " + completedChecks + " of " + totalChecks
                                + " keyspaces, counted on each node, have been checked",
                        (double) completedChecks / totalChecks,
                        List.of()),
                statusByNode.isEmpty() ? IDLE_POLL_INTERVAL : ACTIVE_POLL_INTERVAL);
    }

    private static List<String> describeFailures(
            Map<String, NodeFileCheck.CheckStatus> statusByNode, boolean permanent) {
        return statusByNode.entrySet().stream()
                .flatMap(node -> node.getValue().failure().stream()
                        .filter(failure -> failure.permanent() == permanent)
                        .map(failure -> node.getKey() + ", " + failure.message()))
                .toList();
    }
}
