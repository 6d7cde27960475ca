package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.ring.DatacenterUse;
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
 * Checks that nodes have left the ring before they are deleted. It asks a remaining node and matches by address and
 * host id, because a node may be listed under another datacenter or address than planned.
 *
 * <p>A member is removed automatically if it is in its planned datacenter and no keyspace needs it. Otherwise the
 * operator must remove it.
 */
@Singleton
final class RingMembership implements NodeMembershipCheck {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);
    private static final Duration LOOK_LATER = Duration.ofSeconds(10);

    private final CassandraConnections links;
    private final NodeDeparture departure = new NodeDeparture();

    RingMembership(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public boolean knows(String software) {
        return software.equals("cassandra");
    }

    @Override
    public Optional<Outcome> obstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        RetireNodes asked = new RetireNodes(step.datacenter(), step.software(), step.version(), nodes);
        return obstacle(context.cluster(), context.notes(), asked, addresses(step));
    }

    /**
     * Returns why the step's nodes cannot be deleted yet, or empty if none of them is in the ring.
     *
     * @param leavingAddresses the addresses of all nodes that are about to be deleted
     */
    Optional<Outcome> obstacle(Cluster cluster, RunNotes notes, RetireNodes step, Set<String> leaving) {
        ClusterConnections link = links.to(cluster);
        Set<String> addresses = addresses(step);
        CqlNode witness = witness(link, leaving);
        Collection<String> hostIds = NodeAnswers.ask(
                        addresses, address -> link.jmx(address).hostId(), links.threads())
                .given()
                .values();
        return members(Ring.read(witness), step, hostIds).stream()
                .findFirst()
                .map(member -> leave(
                        link,
                        member,
                        step.datacenter(),
                        DatacenterUse.describeNeed(cluster, notes, member.datacenter(), witness)));
    }

    private Outcome leave(ClusterConnections link, Peer member, String planned, String needed) {
        if (!member.datacenter().equals(planned) || !needed.isEmpty()) {
            return new Outcome.Blocked(
                    "Node " + member.address() + " is still in the ring, as a member of " + member.datacenter()
                            + (needed.isEmpty() ? "" : ", to which keyspaces are replicated: " + needed)
                            + ". Run 'nodetool decommission' on it. Convoy deletes it after it has left",
                    LOOK_LATER);
        }
        // The memory pretends that the node was asked before, so that a failed departure is reported instead of being
        // restarted forever.
        StepMemory<Leaving> asked = new StepMemory<>(Optional.of(new Leaving(member.address(), false)));
        NodeDeparture.State state = departure.advance(link, member.address(), true, asked);
        return state.failed()
                ? new Outcome.Blocked(state.words() + ". Convoy deletes it after it has left the ring", LOOK_LATER)
                : Outcome.waiting("Before it is deleted, " + state.words(), LOOK_AGAIN);
    }

    /**
     * Returns the step's nodes that are in the ring. If the plan lacks the address of a node, all members of the
     * datacenter are included.
     */
    static List<Peer> members(Ring ring, RetireNodes step, Collection<String> hostIds) {
        Set<String> addresses = addresses(step);
        boolean unnamed = addresses.size() < step.nodes().size();
        return ring.peers().stream()
                .filter(peer -> addresses.contains(peer.address())
                        || hostIds.contains(peer.hostId())
                        || (unnamed && peer.datacenter().equals(step.datacenter())))
                .toList();
    }

    /** Returns a session to a node that stays in the cluster, because the view of the leaving nodes may be stale. */
    private static CqlNode witness(ClusterConnections link, Set<String> leaving) {
        return Ring.read(link.anyCql()).addresses().stream()
                .filter(address -> !leaving.contains(address))
                .flatMap(address -> answering(link, address).stream())
                .findFirst()
                .orElseThrow(() -> new UnreachableException("No remaining node answers, so Convoy cannot tell whether "
                        + String.join(", ", leaving) + " have left"));
    }

    private static Optional<CqlNode> answering(ClusterConnections link, String address) {
        try {
            CqlNode node = link.cql(address);
            Ring.read(node);
            return Optional.of(node);
        } catch (UnreachableException e) {
            return Optional.empty();
        }
    }

    private static Set<String> addresses(RetireNodes step) {
        return step.nodes().stream()
                .map(PlannedNode::address)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }
}
