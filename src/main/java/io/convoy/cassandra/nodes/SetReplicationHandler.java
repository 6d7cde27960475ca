package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.Cql;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.Schema;
import io.convoy.cassandra.ring.SchemaAgreement;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.Replication;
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

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private final CassandraConnections links;
    private final SchemaAgreement agreement;

    SetReplicationHandler(CassandraConnections links) {
        this.links = links;
        this.agreement = new SchemaAgreement(links);
    }

    @Override
    public Class<SetReplication> stepType() {
        return SetReplication.class;
    }

    @Override
    public Outcome advance(SetReplication step, StepContext context) {
        ClusterConnections link = links.to(context.cluster());
        CqlNode node = link.anyCql();
        Optional<Replication> before = Schema.replication(node, step.keyspace());
        Ring ring = Ring.of(link, node);
        Replication wanted = withoutGoneDatacenters(step.replication(), ring, context.cluster());
        Optional<String> apart = agreement.disagreement(link, ring);
        if (apart.isPresent()) {
            // A schema change during a schema disagreement would make the disagreement worse.
            return Outcome.waiting(
                    "Keyspace " + step.keyspace()
                            + before.map(now -> " has " + now).orElse(" is not listed") + ", but " + apart.get(),
                    LOOK_AGAIN);
        }
        if (before.isEmpty()) {
            return Schema.replication(node, step.keyspace()).isEmpty()
                    ? Outcome.done("Keyspace " + step.keyspace() + " has been dropped, so there is nothing to change")
                    : Outcome.waiting("Keyspace " + step.keyspace() + " has just appeared", LOOK_AGAIN);
        }
        if (before.get().equals(wanted) || before.get().equals(step.replication())) {
            return Outcome.done("Keyspace " + step.keyspace() + " is replicated as " + before.get()
                    + ", and all nodes that are up agree on the schema");
        }
        return alter(new SetReplication(step.keyspace(), wanted), before.get(), node, () -> listDownNodes(link, ring));
    }

    /**
     * Removes the datacenters without nodes from the replication, because Cassandra rejects their names. A new
     * datacenter is kept, so that its absence causes an error.
     */
    static Replication withoutGoneDatacenters(Replication planned, Ring ring, Cluster cluster) {
        Map<String, Integer> factors = new TreeMap<>(planned.factors());
        factors.keySet()
                .removeIf(datacenter -> ring.in(datacenter).isEmpty()
                        && cluster.target().stream()
                                .flatMap(target -> target.datacenters().stream())
                                .noneMatch(coming -> coming.datacenter().name().equals(datacenter)));
        return planned.isPerDatacenter() && !factors.isEmpty() ? Replication.perDatacenter(factors) : planned;
    }

    private static List<Peer> listDownNodes(ClusterConnections link, Ring ring) {
        GossipView gossip = GossipView.ofAny(ring.addresses(), link);
        return ring.peers().stream()
                .filter(peer -> gossip.isKnown() && !gossip.live().contains(peer.address()))
                .toList();
    }

    /**
     * Asks the operator to start or remove the stopped nodes. Convoy does not remove them itself, because they may hold
     * hints and replicas, and restarting them loses nothing.
     */
    private static Outcome askForStoppedNodes(String change, List<Peer> stopped) {
        return Outcome.NeedsOperator.of(
                change + " is refused while a node that was shut down is in the ring",
                stopped.stream()
                        .map(peer -> "Start " + peer.address() + " of " + peer.datacenter()
                                + ". If it is gone for good, run 'nodetool removenode " + peer.hostId()
                                + "' on another node, and never start it again.")
                        .toList(),
                Duration.ofSeconds(5));
    }

    private static Outcome alter(
            SetReplication step, Replication before, CqlNode node, Supplier<List<Peer>> downNodes) {
        String change = "ALTER KEYSPACE " + step.keyspace() + " from " + before + " to " + step.replication();
        try {
            node.change("ALTER KEYSPACE " + Cql.name(step.keyspace()) + " WITH replication = "
                    + Cql.map(step.replication()));
        } catch (NodeRefusedException e) {
            List<Peer> stopped = downNodes.get().stream()
                    .filter(peer -> e.objection().contains("not in normal state"))
                    .toList();
            return stopped.isEmpty()
                    ? Outcome.retry(change + " was refused: " + e.objection())
                    : askForStoppedNodes(change, stopped);
        } catch (UnreachableException e) {
            return Outcome.waiting(change + " got no answer; Convoy checks whether it took effect", LOOK_AGAIN);
        }
        return Outcome.waiting(change + " was accepted; waiting until all nodes agree", Duration.ofMillis(300));
    }
}
