package io.convoy.engine.cassandra.probe;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.planning.PlanFacts;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.migration.plan.model.FollowUpPlans;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the nodes that a cluster's ring may contain after the steps that a run has executed so far, and reports
 * deviations.
 *
 * <ol>
 * <li>The nodes that existed at planning time must stay in their racks until their datacenter starts to leave.
 * Decommissioned nodes must not return.
 * <li>A datacenter that is currently joining or leaving may contain any nodes. The step in progress reports problems
 * there.
 * <li>A datacenter that has joined must have the planned number of nodes in each rack, at any addresses.
 * </ol>
 *
 * <p>A node that is down still counts as a member. The {@code Position} says which steps of the plan are completed, in
 * progress or undone, and the plan's <em>facts</em> are what was read from the cluster at planning time.
 */
public final class ExpectedRing {

    private static final String GONE = "gone from the ring";

    /** Maps each node's address to its datacenter and rack at planning time. The two names are separated by a space. */
    private final Map<String, String> originalLocations;

    /** The address at planning time of each node on Kubernetes, by host id. A replaced pod has another address. */
    private final Map<String, String> plannedAddresses = new HashMap<>();

    private final Set<String> leavingDatacenters;
    private final Set<String> decommissionedNodes;
    private final Set<String> changingDatacenters;
    /** The planned number of nodes in each rack, for each datacenter that has finished joining. */
    private final Map<String, Map<String, Integer>> joinedRackSizes;

    public ExpectedRing(Position position) {
        // The nodes of an abandoned run count as new ones, although they existed at planning time.
        List<String> adopted = FollowUpPlans.isFollowUp(position.plan())
                ? position.allSteps(JoinDatacenter.class)
                        .map(JoinDatacenter::datacenter)
                        .toList()
                : List.of();
        originalLocations = new HashMap<>(PlanFacts.extractNodes(position.plan().facts()));
        originalLocations.values().removeIf(location -> adopted.contains(datacenterOf(location)));
        for (PlannedStep step : position.plan().steps()) {
            if (step.apply() instanceof DecommissionNode node) {
                node.hostId().ifPresent(hostId -> plannedAddresses.put(hostId, node.address()));
            }
        }
        leavingDatacenters = Stream.concat(
                        position.startedSteps(DecommissionNode.class).map(DecommissionNode::datacenter),
                        Stream.concat(
                                        position.currentSteps(LeaveDatacenter.class),
                                        position.undoneSteps(LeaveDatacenter.class))
                                .map(LeaveDatacenter::datacenter))
                .collect(Collectors.toSet());
        decommissionedNodes = position.completedSteps(DecommissionNode.class)
                .map(DecommissionNode::address)
                .collect(Collectors.toSet());
        Set<String> joined = position.completedSteps(JoinDatacenter.class)
                .map(JoinDatacenter::datacenter)
                .collect(Collectors.toSet());
        // An amendment adds a later step with the datacenter's new size.
        joinedRackSizes = position.plan().steps().stream()
                .map(PlannedStep::apply)
                .filter(JoinDatacenter.class::isInstance)
                .map(JoinDatacenter.class::cast)
                .filter(join -> joined.contains(join.datacenter()))
                .collect(Collectors.toMap(JoinDatacenter::datacenter, JoinDatacenter::nodesPerRack, (a, b) -> b));
        changingDatacenters = Stream.of(
                        adopted.stream(),
                        position.startedSteps(ProvisionNodes.class).map(ProvisionNodes::datacenter),
                        position.startedSteps(JoinDatacenter.class).map(JoinDatacenter::datacenter),
                        // If a Kubernetes operator starts the new nodes, they may appear at any time after the plan's
                        // LeaveDatacenter step for the new datacenter. Despite its name, that step serves there to
                        // check that the datacenter has no nodes yet.
                        position.startedSteps(LeaveDatacenter.class).map(LeaveDatacenter::datacenter),
                        // When a rollback stops new nodes that had not fully joined, the ring may still list them for a
                        // while.
                        position.undoneSteps(RetireNodes.class).map(RetireNodes::datacenter))
                .flatMap(datacenters -> datacenters)
                .filter(datacenter -> !joinedRackSizes.containsKey(datacenter))
                .collect(Collectors.toSet());
    }

    /** Returns the datacenter and rack of each old node that has left the ring before its time, by planned address. */
    public Map<String, String> findDeparted(List<Peer> peers) {
        Map<String, String> departed = new TreeMap<>(originalLocations);
        peers.forEach(peer -> departed.remove(plannedAddressOf(peer)));
        departed.values().removeIf(this::isLeaving);
        return departed;
    }

    /**
     * Returns whether the plan knows the node as a member of an old datacenter. A pod that was removed while it was down, and has rejoined
     * at another address, needs a new decommission.
     */
    public boolean isOldNode(Peer peer) {
        String planned = plannedAddressOf(peer);
        return originalLocations.containsKey(planned)
                && (planned.equals(peer.address()) || !decommissionedNodes.contains(planned));
    }

    /** Returns the number of nodes in each rack of a new datacenter, once it has joined. */
    public Optional<Map<String, Integer>> findRackSizes(String datacenter) {
        return Optional.ofNullable(joinedRackSizes.get(datacenter));
    }

    public List<Difference> findDifferences(List<Peer> peers) {

        List<Difference> differences = new ArrayList<>();
        findDeparted(peers)
                .forEach((address, location) ->
                        differences.add(new Difference("node " + address, GONE, "in " + location)));
        peers.stream().filter(ExpectedRing::hasKnownLocation).forEach(peer -> checkPeer(peer, differences));
        joinedRackSizes.forEach((datacenter, racks) -> racks.forEach((rack, nodeCount) -> {
            if (!leavingDatacenters.contains(datacenter)) {
                checkRackSize(datacenter, rack, nodeCount, peers, differences);
            }
        }));
        return differences;
    }

    static boolean isDeparture(Difference difference, String address) {
        return difference.subject().equals("node " + address)
                && difference.found().equals(GONE);
    }

    private void checkPeer(Peer peer, List<Difference> differences) {
        String location = locationOf(peer);
        String originalLocation = originalLocations.get(plannedAddressOf(peer));
        if (decommissionedNodes.contains(plannedAddressOf(peer))) {
            differences.add(
                    new Difference("node " + peer.address(), "in the ring, in " + location, "that it has left"));
        } else if (originalLocation == null && !isExpectedNewNode(peer)) {
            differences.add(new Difference("node " + peer.address(), "new in " + location, "no such node"));
        } else if (originalLocation != null && !originalLocation.equals(location)) {
            differences.add(new Difference("node " + peer.address(), "in " + location, "in " + originalLocation));
        }
    }

    /**
     * Returns the key by which to look up this node in the plan, which is its address at planning time. If the node has
     * taken over the former address of a pod in another rack, its host id is returned instead, so that it is not
     * mistaken for that pod.
     */
    private String plannedAddressOf(Peer peer) {
        boolean hasReusedAddress = plannedAddresses.containsValue(peer.address())
                && !locationOf(peer).equals(originalLocations.get(peer.address()));
        return plannedAddresses.getOrDefault(peer.hostId(), hasReusedAddress ? peer.hostId() : peer.address());
    }

    private boolean isExpectedNewNode(Peer peer) {
        Map<String, Integer> racks = joinedRackSizes.getOrDefault(peer.datacenter(), Map.of());
        return changingDatacenters.contains(peer.datacenter()) || racks.containsKey(peer.rack());
    }

    private static void checkRackSize(
            String datacenter, String rack, int plannedCount, List<Peer> peers, List<Difference> differences) {
        List<String> members = peers.stream()
                .filter(peer ->
                        peer.datacenter().equals(datacenter) && peer.rack().equals(rack))
                .map(Peer::address)
                .sorted()
                .toList();
        if (members.size() != plannedCount) {
            differences.add(new Difference(
                    describeRack(datacenter, rack), "made of nodes " + members, Plurals.format(plannedCount, "node")));
        }
    }

    private boolean isLeaving(String location) {
        return leavingDatacenters.contains(datacenterOf(location));
    }

    private static String datacenterOf(String location) {
        return location.split(" ", 2)[0];
    }

    // Returns whether the node's datacenter and rack are known. The ring can list a joining node before they are.
    private static boolean hasKnownLocation(Peer peer) {
        return !peer.datacenter().equals("unknown") && !peer.rack().equals("unknown");
    }

    static String describeRack(String datacenter, String rack) {
        return "rack " + rack + " of " + datacenter;
    }

    private static String locationOf(Peer peer) {
        return peer.datacenter() + " " + peer.rack();
    }
}
