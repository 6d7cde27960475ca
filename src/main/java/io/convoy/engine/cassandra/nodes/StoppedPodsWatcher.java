package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Names the old nodes that are down after the pause of a cass-operator. The warning ends that pause, so that they can start. */
@Singleton
public final class StoppedPodsWatcher implements RunWatcher {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

    private final CassandraConnections connections;

    StoppedPodsWatcher(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        Set<String> datacenters = Decommissions.listWaiting(position)
                .map(DecommissionNode::datacenter)
                .collect(Collectors.toSet());
        String names = String.join(", ", listDownNodes(connections.forCluster(context.cluster()), datacenters));
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(Outcome.NeedsOperator.of(
                        RunCode.NODES_DOWN,
                        "Old nodes are down, so Convoy lets their cass-operator run: " + names,
                        List.of(
                                "If a restarted pod stays down, send POST /api/v0/lifecycle/start to its Management API."
                                        + " Remove a node that has lost its volume with 'nodetool removenode'."),
                        POLL_INTERVAL));
    }

    private static List<String> listDownNodes(ClusterConnections cluster, Set<String> datacenters) {
        try {
            Ring ring = Ring.of(cluster);
            GossipView gossip = GossipView.readFromFirstReachable(ring.addresses(), cluster);
            return gossip.selectDown(ring.peers()).stream()
                    .filter(node -> datacenters.contains(node.datacenter()))
                    .map(Peer::address)
                    .toList();
        } catch (UnreachableException | UnreachableClusterException e) {
            // The step reports a cluster that cannot be read.
            return List.of();
        }
    }
}
