package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.HostResolver;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeIdentity;
import io.convoy.migration.provision.NodeMembershipCheck;
import io.convoy.migration.provision.NodeSighting;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Identifies Cassandra nodes, and checks that they have left the ring before their machines are deleted. It reads the
 * ring from a node that stays, and matches by resolved address and by host id, because the ring may know a node by
 * another address than the plan.
 *
 * <p>A node that is still in the ring is removed automatically if it is in its planned datacenter and no keyspace needs
 * that datacenter. A member of another datacenter is never touched.
 */
@Singleton
final class RingMembership implements NodeMembershipCheck {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    /** The modes in which a node is not in its own token map, so that it may be unable to report its host id. */
    private static final Set<String> MODES_WITHOUT_HOST_ID = Set.of("STARTING", "LEAVING", "DECOMMISSIONED");

    private final RingAccess ring;
    private final HostResolver resolver;

    RingMembership(RingAccess ring, HostResolver resolver) {
        this.ring = ring;
        this.resolver = resolver;
    }

    @Override
    public boolean supportsSoftware(String software) {
        return software.equals("cassandra");
    }

    /**
     * Confirms a server that names this cluster and the step's datacenter as its own, unless the ring lists its address
     * or host id in another datacenter. A name with several IP addresses must not lead to any other server.
     */
    @Override
    public NodeIdentity identifyNode(StepContext context, RetireNodes step, PlannedNode node, String address) {
        Cluster cluster = context.cluster();
        String remainingNode = ring.findRemainingNode(cluster, resolveAll(step.nodes()));
        List<Peer> peers = readPeers(cluster, remainingNode);
        String clusterName = requireAnswer(ring.readClusterName(cluster, remainingNode), remainingNode);
        // A name may have IPv4 and IPv6 addresses, but the nodes listen on only one kind.
        return resolver.resolve(address).stream()
                .filter(ipAddress -> ipAddress.contains(":") == remainingNode.contains(":"))
                .map(ipAddress -> identifyServer(cluster, ipAddress, clusterName, step.datacenter(), peers))
                .min(Comparator.comparing(RingMembership::rank))
                .orElseGet(() -> new NodeIdentity.Unknown("its name has no IP address of the kind that the ring uses"));
    }

    private static int rank(NodeIdentity identity) {
        return identity instanceof NodeIdentity.Foreign ? 0 : identity instanceof NodeIdentity.Unknown ? 1 : 2;
    }

    private NodeIdentity identifyServer(
            Cluster cluster, String address, String clusterName, String datacenter, List<Peer> peers) {
        List<Peer> others = peers.stream()
                .filter(peer -> !peer.datacenter().equals(datacenter))
                .toList();
        Optional<Peer> otherAtAddress = others.stream()
                .filter(peer -> hasAddress(peer, Set.of(address)))
                .findFirst();
        if (otherAtAddress.isPresent()) {
            return new NodeIdentity.Foreign(describeMember(otherAtAddress.get()));
        }
        try {
            String reportedCluster = requireAnswer(ring.readClusterName(cluster, address), address);
            String reportedDatacenter = requireAnswer(ring.readDatacenter(cluster, address), address);
            if (!reportedCluster.equals(clusterName) || !reportedDatacenter.equals(datacenter)) {
                return new NodeIdentity.Foreign("a node of datacenter " + reportedDatacenter + " in cluster '"
                        + reportedCluster + "', not of " + datacenter + " in '" + clusterName + "'");
            }
            if (MODES_WITHOUT_HOST_ID.contains(ring.readMode(cluster, address))) {
                return new NodeIdentity.Confirmed(Optional.empty());
            }
            String hostId = requireAnswer(ring.readHostId(cluster, address), address);
            return others.stream()
                    .filter(peer -> peer.hostId().equals(hostId))
                    .findFirst()
                    .<NodeIdentity>map(peer -> new NodeIdentity.Foreign(describeMember(peer)))
                    .orElseGet(() -> new NodeIdentity.Confirmed(Optional.of(hostId)));
        } catch (UnreachableException | NodeRefusedException e) {
            return new NodeIdentity.Unknown(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public List<String> listDownMembers(StepContext context, RetireNodes step) {
        Set<String> leavingAddresses = resolveAll(step.nodes());
        String remainingNode = ring.findRemainingNode(context.cluster(), leavingAddresses);
        List<String> liveNodes = ring.readLiveNodes(context.cluster(), remainingNode);
        return readPeers(context.cluster(), remainingNode).stream()
                .filter(peer -> !liveNodes.contains(peer.address()))
                .filter(peer -> !peer.datacenter().equals(step.datacenter()) || !hasAddress(peer, leavingAddresses))
                .map(RingMembership::describeMember)
                .toList();
    }

    @Override
    public Optional<Outcome> findDeletionObstacle(StepContext context, RetireNodes step, List<PlannedNode> nodes) {
        String remainingNode = ring.findRemainingNode(context.cluster(), resolveAll(step.nodes()));
        List<Peer> peers = readPeers(context.cluster(), remainingNode);
        List<NodeSighting> sightings = nodes.stream()
                .flatMap(node -> NodeSighting.find(context, node).stream())
                .filter(sighting -> sighting.verdict() != NodeSighting.Verdict.FOREIGN)
                .toList();
        // The addresses that were checked count too, in case a name does not resolve at this moment.
        Set<String> addresses = new HashSet<>(resolveAll(nodes));
        sightings.forEach(sighting -> addresses.addAll(sighting.addresses()));
        List<String> hostIds =
                sightings.stream().flatMap(sighting -> sighting.id().stream()).toList();
        boolean hasUnknownAddresses =
                nodes.stream().anyMatch(node -> node.address().isEmpty());
        List<Peer> members = peers.stream()
                .filter(peer -> hasAddress(peer, addresses)
                        || hostIds.contains(peer.hostId())
                        || (hasUnknownAddresses && peer.datacenter().equals(step.datacenter())))
                .toList();
        return members.stream()
                .filter(member -> !member.datacenter().equals(step.datacenter()))
                .findFirst()
                .<Outcome>map(member -> new Outcome.Blocked(
                        RunCode.FOREIGN_NODE,
                        "An address in " + step.datacenter() + " leads to " + describeMember(member)
                                + ". Convoy does not remove or delete it. Correct the DNS record, or override this"
                                + " step, which deletes nothing",
                        BLOCKED_POLL_INTERVAL))
                .or(() -> members.stream().findFirst().map(member -> ring.removeMember(context, member, remainingNode)))
                .or(() -> hasUnknownAddresses
                        ? Optional.empty()
                        : findUnlistedOwner(context.cluster(), remainingNode, peers));
    }

    /** Cross-checks the system tables with the token map, because they omit a member whose row is incomplete. */
    private Optional<Outcome> findUnlistedOwner(Cluster cluster, String remainingNode, List<Peer> peers) {
        Set<String> owners = ring.readTokenOwners(cluster, remainingNode);
        if (owners.isEmpty()) {
            throw new UnreachableException(remainingNode + " reports no tokens");
        }
        return owners.stream()
                .filter(owner -> peers.stream().noneMatch(peer -> resolver.isSameHost(owner, peer.address())))
                .findFirst()
                .map(owner -> Outcome.waiting(
                        owner + " owns tokens, but " + remainingNode + " does not list it as a peer", POLL_INTERVAL));
    }

    private List<Peer> readPeers(Cluster cluster, String remainingNode) {
        List<Peer> peers = ring.readPeers(cluster, remainingNode);
        if (peers.isEmpty()) {
            throw new UnreachableException(remainingNode + " reports no members, not even itself");
        }
        return peers;
    }

    private static String requireAnswer(String answer, String address) {
        if (answer.isEmpty()) {
            throw new UnreachableException("JMX of " + address + " gave an empty answer");
        }
        return answer;
    }

    static boolean hasAddress(Peer peer, Collection<String> addresses) {
        return addresses.contains(peer.address())
                || addresses.contains(peer.cqlEndpoint().host());
    }

    static String describeMember(Peer peer) {
        return "the member " + peer.address() + " of datacenter " + peer.datacenter() + " with the host id "
                + peer.hostId();
    }

    private Set<String> resolveAll(List<PlannedNode> nodes) {
        return nodes.stream()
                .flatMap(node -> node.address().stream())
                .flatMap(address -> resolver.resolve(address).stream())
                .collect(Collectors.toSet());
    }
}
