package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.Deletable;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.ring.DatacenterDependencies;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.migration.execution.notes.RemainingNodes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Removes one node from the ring. */
@Singleton
final class DecommissionNodeHandler implements StepHandler<DecommissionNode, DepartureAttempt> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final CassandraConnections connections;
    private final NodeDeparture departure;

    DecommissionNodeHandler(CassandraConnections connections) {
        this.connections = connections;
        this.departure = new NodeDeparture();
    }

    @Override
    public Outcome advance(DecommissionNode plannedStep, StepContext context, StepMemory<DepartureAttempt> memory) {
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        CqlNode node = clusterConnections.connectToAnyNode();
        Ring ring = Ring.of(clusterConnections, node);
        Optional<DecommissionNode> locatedStep = withCurrentAddress(plannedStep, ring);
        if (locatedStep.isEmpty()) {
            return Outcome.done(
                    "The node with the host id " + plannedStep.hostId().orElse("") + " is not in the ring");
        }
        DecommissionNode step = locatedStep.get();
        Optional<Peer> peerInOtherDatacenter =
                ring.findPeer(step.address()).filter(peer -> !peer.datacenter().equals(step.datacenter()));
        if (peerInOtherDatacenter.isPresent()) {
            return Outcome.giveUp("The node " + step.address() + " is in datacenter "
                    + peerInOtherDatacenter.get().datacenter() + ", not in " + step.datacenter()
                    + ": nothing was done");
        }
        boolean isDatacenterNeeded = !DatacenterDependencies.describeDependentKeyspaces(
                        context.cluster(), context.notes(), step.datacenter(), node)
                .isEmpty();
        String leavingAddress = isDatacenterNeeded ? step.address() : selectNextToLeave(step, clusterConnections, ring);
        boolean isForced = step.force() || (!isDatacenterNeeded && wouldBeRefused(step.datacenter(), ring, node));
        NodeDeparture.DepartureState state = departure.pollDeparture(
                clusterConnections,
                new Deletable.RingMember(leavingAddress, step.datacenter()),
                isForced,
                memory,
                context.proof());
        new RemainingNodes(
                        ring.peersIn(step.datacenter()).stream()
                                .map(Peer::address)
                                .filter(address -> !address.equals(step.address()) && !address.equals(leavingAddress))
                                .count(),
                        Optional.of(context.step()))
                .saveTo(context.notes(), step.datacenter());
        if (state.hasLeft() && leavingAddress.equals(step.address())) {
            return Outcome.done(state.description());
        }
        return state.hasFailed()
                ? Outcome.retry(state.description())
                : Outcome.waiting(state.description(), POLL_INTERVAL);
    }

    /**
     * Returns the step with its node's current address, which is looked up by host id. A step without a host id is
     * returned unchanged.
     *
     * <p>If the host id is no longer in the ring, the result is empty if a node of another datacenter now has the
     * step's address, and the unchanged step otherwise.
     */
    static Optional<DecommissionNode> withCurrentAddress(DecommissionNode step, Ring ring) {
        if (step.hostId().isEmpty()) {
            return Optional.of(step);
        }
        Optional<Peer> node = ring.peers().stream()
                .filter(peer -> step.hostId().get().equals(peer.hostId()))
                .findFirst();
        if (node.isPresent()) {
            return Optional.of(
                    new DecommissionNode(node.get().address(), step.datacenter(), step.force(), step.hostId()));
        }
        return ring.findPeer(step.address())
                        .filter(peer -> !peer.datacenter().equals(step.datacenter()))
                        .isPresent()
                ? Optional.empty()
                : Optional.of(step);
    }

    /**
     * Returns the address of the node to remove next: a down node of the datacenter if there is one, and otherwise the
     * node that the step names.
     *
     * <p>Down nodes go first because a decommissioning node streams its part of {@code system_auth} to its peers, which
     * fails while one of them is down. Removing the down node early is safe: this method is called only when no other
     * keyspace needs the datacenter, so that node would be removed anyway.
     */
    private static String selectNextToLeave(DecommissionNode step, ClusterConnections clusterConnections, Ring ring) {
        GossipView gossip = GossipView.readFromFirstReachable(ring.addresses(), clusterConnections);
        return gossip.selectDown(ring.peersIn(step.datacenter())).stream()
                .map(Peer::address)
                .findFirst()
                .orElse(step.address());
    }

    /**
     * Returns whether Cassandra would refuse a decommission without {@code --force}, because a keyspace would be left
     * with more replicas than nodes in the datacenter. This affects the last node to leave, which may not be the last
     * one in the plan, because down nodes are removed first. All keyspaces count, even those whose loss an operator has
     * accepted.
     */
    private static boolean wouldBeRefused(String datacenter, Ring ring, CqlNode node) {
        return SchemaReader.readReplications(node).values().stream()
                .anyMatch(replication -> replication.replicasIn(datacenter)
                        >= ring.peersIn(datacenter).size());
    }
}
