package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.settings.TokenLayout;
import io.convoy.engine.cassandra.settings.TokenOwnership;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.CheckOwnership;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks from the ring's tokens that the new nodes will own balanced shares of the data, before any of them has data.
 */
@Singleton
final class CheckOwnershipHandler implements StatelessHandler<CheckOwnership> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final CassandraConnections connections;

    CheckOwnershipHandler(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(CheckOwnership step, StepContext context) {
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        CqlNode node = clusterConnections.connectToAnyNode();
        Map<String, String> rackByNode = Ring.of(clusterConnections, node).peersIn(step.datacenter()).stream()
                .collect(Collectors.toMap(Peer::address, Peer::rack));
        return evaluateOwnership(step, rackByNode, Ring.readTokens(node), OperatorAcceptance.of(context));
    }

    /**
     * Compares the fullest node's share of the data with the largest share that balanced tokens would give a node.
     * Blocks the step if the ratio exceeds {@code TokenLayout.TOLERANCE}.
     *
     * @param acceptance the operator's decision, if any, to continue despite an imbalance
     */
    static Outcome evaluateOwnership(
            CheckOwnership step,
            Map<String, String> rackByNode,
            Map<String, List<Long>> tokensByNode,
            OperatorAcceptance acceptance) {
        NavigableMap<Long, String> ring = new TreeMap<>();
        rackByNode
                .keySet()
                .forEach(node -> tokensByNode.getOrDefault(node, List.of()).forEach(token -> ring.put(token, node)));
        if (rackByNode.isEmpty() || !Set.copyOf(ring.values()).equals(rackByNode.keySet())) {
            return Outcome.waiting("Not every node of " + step.datacenter() + " has tokens in the ring", POLL_INTERVAL);
        }
        Map<String, Double> shares = TokenOwnership.computeShares(ring, rackByNode, step.replicas());
        Map.Entry<String, Double> fullest = Collections.max(shares.entrySet(), Map.Entry.comparingByValue());
        double balancedShare = TokenLayout.of(rackByNode, step.replicas()).largestShare();
        String summary = "With " + Plurals.format(step.replicas(), "replica") + ", the nodes of " + step.datacenter()
                + " own from "
                + formatPercent(Collections.min(shares.values())) + " to " + formatPercent(fullest.getValue()) + " ("
                + fullest.getKey()
                + ") of the data; with balanced tokens in these racks, the fullest owns "
                + formatPercent(balancedShare);
        if (fullest.getValue() <= balancedShare * TokenLayout.TOLERANCE) {
            return Outcome.done(summary);
        }
        return acceptance
                .reason()
                .map(reason -> Outcome.done(summary, "The imbalance was accepted: " + reason))
                .orElseGet(() -> new Outcome.Blocked(
                        CassandraCode.OWNERSHIP_UNEVEN,
                        summary
                                + ". Roll back and start the nodes with the initial_token of their orders, or accept the"
                                + " imbalance: " + acceptance.command(),
                        POLL_INTERVAL));
    }

    private static String formatPercent(double share) {
        return String.format(Locale.ROOT, "%.1f %%", 100 * share);
    }
}
