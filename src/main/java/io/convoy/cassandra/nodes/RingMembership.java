package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.NodeResponses;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.ring.DatacenterDependencies;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.notes.RunNotes;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import io.convoy.provision.NodeMembershipCheck;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that nodes have left the ring before their machines are deleted. It reads the ring from a node that stays, and
 * matches by address and host id, because a node may be listed under another datacenter or address than planned.
 *
 * <p>A node that is still in the ring is removed automatically if it is in its planned datacenter and no keyspace needs
 * that datacenter. Otherwise the operator must remove it.
 */
@Singleton
final class RingMembership implements NodeMembershipCheck {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    private final CassandraConnections connections;
    private final NodeDeparture departure = new NodeDeparture();

    RingMembership(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public boolean supportsSoftware(String software) {
        return software.equals("cassandra");
    }

    @Override
    public Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        RetireNodes narrowedStep = new RetireNodes(step.datacenter(), step.software(), step.version(), nodes);
        return findRingObstacle(context.cluster(), context.notes(), narrowedStep, plannedAddresses(step));
    }

    /**
     * Returns why the step's nodes cannot be deleted yet, or empty if none of them is in the ring.
     *
     * @param leavingAddresses the addresses of all nodes that are about to be deleted
     */
    Optional<Outcome> findRingObstacle(
            Cluster cluster, RunNotes notes, RetireNodes step, Set<String> leavingAddresses) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        Set<String> addresses = plannedAddresses(step);
        CqlNode remainingNode = connectToRemainingNode(clusterConnections, leavingAddresses);
        Collection<String> hostIds = NodeResponses.queryAll(
                        addresses,
                        address -> clusterConnections.storageService(address).hostId(),
                        connections.executor())
                .results()
                .values();
        return findMembersInRing(Ring.read(remainingNode), step, hostIds).stream()
                .findFirst()
                .map(member -> removeMember(
                        clusterConnections,
                        member,
                        step.datacenter(),
                        DatacenterDependencies.describeDependentKeyspaces(
                                cluster, notes, member.datacenter(), remainingNode)));
    }

    private Outcome removeMember(
            ClusterConnections clusterConnections, Peer member, String plannedDatacenter, String dependentKeyspaces) {
        if (!member.datacenter().equals(plannedDatacenter) || !dependentKeyspaces.isEmpty()) {
            return new Outcome.Blocked(
                    "Node " + member.address() + " is still in the ring, as a member of " + member.datacenter()
                            + (dependentKeyspaces.isEmpty()
                                    ? ""
                                    : ", to which keyspaces are replicated: " + dependentKeyspaces)
                            + ". Run 'nodetool decommission' on it. Convoy deletes it after it has left",
                    BLOCKED_POLL_INTERVAL);
        }
        // Pass an attempt with failed=false, so that pollDeparture() reports a failed decommission instead of
        // restarting it forever.
        StepMemory<DepartureAttempt> memory =
                new StepMemory<>(Optional.of(new DepartureAttempt(member.address(), false)));
        NodeDeparture.DepartureState state =
                departure.pollDeparture(clusterConnections, member.address(), true, memory);
        return state.hasFailed()
                ? new Outcome.Blocked(
                        state.description() + ". Convoy deletes it after it has left the ring", BLOCKED_POLL_INTERVAL)
                : Outcome.waiting("Before it is deleted, " + state.description(), POLL_INTERVAL);
    }

    /**
     * Returns the step's nodes that are in the ring. If the plan lacks the address of a node, all members of the
     * datacenter are included.
     */
    static List<Peer> findMembersInRing(Ring ring, RetireNodes step, Collection<String> hostIds) {
        Set<String> addresses = plannedAddresses(step);
        boolean hasUnknownAddresses = addresses.size() < step.nodes().size();
        return ring.peers().stream()
                .filter(peer -> addresses.contains(peer.address())
                        || hostIds.contains(peer.hostId())
                        || (hasUnknownAddresses && peer.datacenter().equals(step.datacenter())))
                .toList();
    }

    /** Returns a session to a node that stays in the cluster, because the view of the leaving nodes may be stale. */
    private static CqlNode connectToRemainingNode(ClusterConnections clusterConnections, Set<String> leavingAddresses) {
        return Ring.read(clusterConnections.connectToAnyNode()).addresses().stream()
                .filter(address -> !leavingAddresses.contains(address))
                .flatMap(address -> tryConnect(clusterConnections, address).stream())
                .findFirst()
                .orElseThrow(() -> new UnreachableException("No remaining node answers, so Convoy cannot tell whether "
                        + String.join(", ", leavingAddresses) + " have left"));
    }

    private static Optional<CqlNode> tryConnect(ClusterConnections clusterConnections, String address) {
        try {
            CqlNode node = clusterConnections.cqlNode(address);
            Ring.read(node);
            return Optional.of(node);
        } catch (UnreachableException e) {
            return Optional.empty();
        }
    }

    private static Set<String> plannedAddresses(RetireNodes step) {
        return step.nodes().stream()
                .map(PlannedNode::address)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }
}
