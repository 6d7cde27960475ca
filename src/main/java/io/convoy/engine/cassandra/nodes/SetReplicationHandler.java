package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.DeletionProof;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaAgreement;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.Replication;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Alters a keyspace's replication and waits for schema agreement. If the response is lost, the next poll reads the
 * replication instead of repeating the statement blindly.
 */
@Singleton
final class SetReplicationHandler implements StatelessHandler<SetReplication> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final CassandraConnections connections;
    private final SchemaAgreement agreement;

    SetReplicationHandler(CassandraConnections connections) {
        this.connections = connections;
        this.agreement = new SchemaAgreement(connections);
    }

    @Override
    public Outcome advance(SetReplication step, StepContext context) {
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        CqlNode node = clusterConnections.connectToAnyNode();
        Optional<Replication> currentReplication = SchemaReader.readReplication(node, step.keyspace());
        Ring ring = Ring.readConfirmed(clusterConnections, node);
        Replication targetReplication = withoutRemovedDatacenters(step.replication(), ring, context.cluster());
        Optional<String> disagreement = agreement.findDisagreement(clusterConnections, ring);
        if (disagreement.isPresent()) {
            // A schema change during a schema disagreement would make the disagreement worse.
            return Outcome.waiting(
                    "Keyspace " + step.keyspace()
                            + currentReplication
                                    .map(replication -> " has " + replication)
                                    .orElse(" is not listed") + ", but " + disagreement.get(),
                    POLL_INTERVAL);
        }
        if (currentReplication.isEmpty()) {
            return SchemaReader.readReplication(node, step.keyspace()).isEmpty()
                    ? Outcome.done("Keyspace " + step.keyspace() + " has been dropped, so there is nothing to change")
                    : Outcome.waiting("Keyspace " + step.keyspace() + " has just appeared", POLL_INTERVAL);
        }
        if (currentReplication.get().equals(targetReplication)
                || currentReplication.get().equals(step.replication())) {
            return Outcome.done("Keyspace " + step.keyspace() + " is replicated as " + currentReplication.get()
                    + ", and all nodes that are up agree on the schema");
        }
        return alterKeyspace(
                new SetReplication(step.keyspace(), targetReplication),
                currentReplication.get(),
                node,
                () -> listDownNodes(clusterConnections, ring),
                context.proof(),
                context);
    }

    /**
     * Returns the replication without the datacenters that have no nodes, because Cassandra rejects their names. A
     * datacenter that the migration adds is kept even without nodes, so that the ALTER KEYSPACE fails instead of
     * silently omitting it.
     */
    static Replication withoutRemovedDatacenters(Replication plannedReplication, Ring ring, Cluster cluster) {
        Map<String, Integer> factors = new TreeMap<>(plannedReplication.factors());
        factors.keySet()
                .removeIf(datacenter -> ring.peersIn(datacenter).isEmpty()
                        && cluster.target().stream()
                                .flatMap(target -> target.datacenters().stream())
                                .noneMatch(newDatacenter ->
                                        newDatacenter.datacenter().name().equals(datacenter)));
        return plannedReplication.isPerDatacenter() && !factors.isEmpty()
                ? Replication.perDatacenter(factors)
                : plannedReplication;
    }

    private static List<Peer> listDownNodes(ClusterConnections clusterConnections, Ring ring) {
        GossipView gossip = GossipView.readFromFirstReachable(ring.addresses(), clusterConnections);
        return gossip.selectDown(ring.peers());
    }

    /**
     * Asks the operator to start or remove the stopped nodes that block an ALTER KEYSPACE. Convoy does not remove them
     * itself, because their hints and replicas would be lost, whereas a restart keeps them.
     */
    private static Outcome askForStoppedNodes(String description, List<Peer> stoppedNodes, boolean isLasting) {
        return Outcome.NeedsOperator.of(
                RunCode.NODES_DOWN,
                "Attend to the stopped nodes",
                description + " is refused while a node that was shut down is in the ring",
                stoppedNodes.stream()
                        .map(peer -> "Start " + peer.address() + " of " + peer.datacenter()
                                + (isLasting
                                        ? ". If it is gone for good, run 'nodetool removenode " + peer.hostId()
                                                + "' on another node, and never start it again."
                                        : "."))
                        .toList(),
                Duration.ofSeconds(5));
    }

    private static Outcome alterKeyspace(
            SetReplication step,
            Replication currentReplication,
            CqlNode node,
            Supplier<List<Peer>> downNodes,
            DeletionProof proof,
            StepContext context) {
        String description =
                "ALTER KEYSPACE " + step.keyspace() + " from " + currentReplication + " to " + step.replication();
        try {
            node.alterReplication(step.keyspace(), currentReplication, step.replication(), proof);
        } catch (NodeRefusedException e) {
            String refusal = description + " was refused: " + e.nodeMessage();
            if (!e.nodeMessage().contains("not in normal state")) {
                return Outcome.retry(refusal);
            }
            // Gossip reports a restarted node as up shortly before it reports it as normal.
            List<Peer> stoppedNodes = downNodes.get();
            return stoppedNodes.isEmpty()
                    ? Outcome.waiting(refusal, POLL_INTERVAL)
                    : askForStoppedNodes(
                            description, stoppedNodes, NetworkStatus.hasLastingFault(context.notes(), context.now()));
        } catch (UnreachableException e) {
            return Outcome.waiting(description + " got no answer; Convoy checks whether it took effect", POLL_INTERVAL);
        }
        return Outcome.waiting(description + " was accepted; waiting until all nodes agree", Duration.ofMillis(300));
    }
}
