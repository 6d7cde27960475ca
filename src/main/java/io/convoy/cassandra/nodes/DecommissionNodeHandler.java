package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.ring.DatacenterUse;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.ring.Schema;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.plan.model.CassandraStep.DecommissionNode;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Removes one node from the ring. */
@Singleton
final class DecommissionNodeHandler implements StepHandler<DecommissionNode, Leaving> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private final CassandraConnections links;
    private final NodeDeparture departure;

    DecommissionNodeHandler(CassandraConnections links) {
        this.links = links;
        this.departure = new NodeDeparture();
    }

    @Override
    public Class<DecommissionNode> stepType() {
        return DecommissionNode.class;
    }

    @Override
    public Class<Leaving> memoryType() {
        return Leaving.class;
    }

    @Override
    public Outcome advance(DecommissionNode step, StepContext context, StepMemory<Leaving> memory) {
        ClusterConnections link = links.to(context.cluster());
        CqlNode node = link.anyCql();
        Ring ring = Ring.of(link, node);
        Optional<Peer> stranger =
                ring.find(step.address()).filter(peer -> !peer.datacenter().equals(step.datacenter()));
        if (stranger.isPresent()) {
            return Outcome.giveUp("The node " + step.address() + " is in datacenter "
                    + stranger.get().datacenter() + ", not in " + step.datacenter() + ": nothing was done");
        }
        boolean isNeeded = !DatacenterUse.describeNeed(context.cluster(), context.notes(), step.datacenter(), node)
                .isEmpty();
        String leaving = isNeeded ? step.address() : firstToLeave(step, link, ring);
        boolean isForced = step.force() || (!isNeeded && wouldBeRefused(step.datacenter(), ring, node));
        NodeDeparture.State state = departure.advance(link, leaving, isForced, memory);
        if (state.gone() && leaving.equals(step.address())) {
            return Outcome.done(state.words());
        }
        return state.failed() ? Outcome.retry(state.words()) : Outcome.waiting(state.words(), LOOK_AGAIN);
    }

    /**
     * Returns a down node of the datacenter if there is one, and otherwise the step's node. A leaving node streams its
     * part of system_auth to its peers, which fails while one of them is down. If nothing else is replicated to the
     * datacenter, the down peer is due to leave anyway and is removed first.
     */
    private static String firstToLeave(DecommissionNode step, ClusterConnections link, Ring ring) {
        GossipView gossip = GossipView.ofAny(ring.addresses(), link);
        return ring.in(step.datacenter()).stream()
                .map(Peer::address)
                .filter(address -> !gossip.live().isEmpty() && !gossip.live().contains(address))
                .findFirst()
                .orElse(step.address());
    }

    /**
     * Returns whether Cassandra would refuse an unforced decommission because a keyspace would have more replicas than
     * nodes in the datacenter. This affects the last node, which is not the plan's last one if that was dead. Keyspaces
     * whose loss an operator has accepted count too.
     */
    private static boolean wouldBeRefused(String datacenter, Ring ring, CqlNode node) {
        return Schema.replications(node).values().stream()
                .anyMatch(replication ->
                        replication.replicasIn(datacenter) >= ring.in(datacenter).size());
    }
}
