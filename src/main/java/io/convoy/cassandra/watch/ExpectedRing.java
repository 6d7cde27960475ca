package io.convoy.cassandra.watch;

import io.convoy.cassandra.planning.PlanFacts;
import io.convoy.cassandra.ring.Peer;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.Position;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.DecommissionNode;
import io.convoy.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The nodes that a cluster's ring may contain at one position in a plan.
 *
 * <ol>
 * <li>The nodes that the plan found must stay in their racks until their datacenter starts to leave. Decommissioned
 * nodes must not return.
 * <li>A datacenter that is currently joining or leaving may contain any nodes. The step in progress reports problems
 * there.
 * <li>A datacenter that has joined must have the planned number of nodes in each rack, at any addresses.
 * </ol>
 *
 * <p>A node that is down still counts as a member.
 */
final class ExpectedRing {

    private static final String GONE = "gone from the ring";

    private final Map<String, String> found;
    private final Set<String> leaving;
    private final Set<String> left;
    private final Set<String> unsettled;
    private final Map<String, Map<String, Integer>> joined;

    ExpectedRing(Position at) {
        found = PlanFacts.nodes(at.plan().facts());
        leaving = Stream.concat(
                        at.startedSteps(DecommissionNode.class).map(DecommissionNode::datacenter),
                        Stream.concat(at.currentSteps(LeaveDatacenter.class), at.undoneSteps(LeaveDatacenter.class))
                                .map(LeaveDatacenter::datacenter))
                .collect(Collectors.toSet());
        left = at.completedSteps(DecommissionNode.class).map(DecommissionNode::address).collect(Collectors.toSet());
        joined = at.completedSteps(JoinDatacenter.class)
                .collect(Collectors.toMap(JoinDatacenter::datacenter, JoinDatacenter::nodesPerRack, (a, b) -> b));
        unsettled = Stream.of(
                        at.startedSteps(ProvisionNodes.class).map(ProvisionNodes::datacenter),
                        at.startedSteps(JoinDatacenter.class).map(JoinDatacenter::datacenter),
                        // If a Kubernetes operator starts the nodes, an earlier step of the plan ensures that the
                        // datacenter is empty.
                        at.startedSteps(LeaveDatacenter.class).map(LeaveDatacenter::datacenter),
                        // A node that was stopped before it had fully joined may stay listed for a while.
                        at.undoneSteps(RetireNodes.class).map(RetireNodes::datacenter))
                .flatMap(datacenters -> datacenters)
                .filter(datacenter -> !joined.containsKey(datacenter))
                .collect(Collectors.toSet());
    }

    List<Difference> differences(List<Peer> peers) {
        Map<String, Peer> ring =
                peers.stream().collect(Collectors.toMap(Peer::address, Function.identity(), (a, b) -> a));
        List<Difference> differences = new ArrayList<>();
        new TreeMap<>(found).forEach((address, place) -> {
            if (!ring.containsKey(address) && !isLeaving(place)) {
                differences.add(new Difference("node " + address, GONE, "in " + place));
            }
        });
        peers.stream().filter(ExpectedRing::isKnownToItsPeers).forEach(peer -> judge(peer, differences));
        joined.forEach((datacenter, racks) -> racks.forEach((rack, nodes) -> {
            if (!leaving.contains(datacenter)) {
                count(datacenter, rack, nodes, peers, differences);
            }
        }));
        return differences;
    }

    private void judge(Peer peer, List<Difference> differences) {
        String place = place(peer);
        String known = found.get(peer.address());
        if (left.contains(peer.address())) {
            differences.add(new Difference("node " + peer.address(), "in the ring, in " + place, "that it has left"));
        } else if (known == null && !mayCome(peer)) {
            differences.add(new Difference("node " + peer.address(), "new in " + place, "no such node"));
        } else if (known != null && !known.equals(place)) {
            differences.add(new Difference("node " + peer.address(), "in " + place, "in " + known));
        }
    }

    private boolean mayCome(Peer peer) {
        Map<String, Integer> racks = joined.getOrDefault(peer.datacenter(), Map.of());
        return unsettled.contains(peer.datacenter()) || racks.containsKey(peer.rack());
    }

    private static void count(
            String datacenter, String rack, int planned, List<Peer> peers, List<Difference> differences) {
        List<String> members = peers.stream()
                .filter(peer ->
                        peer.datacenter().equals(datacenter) && peer.rack().equals(rack))
                .map(Peer::address)
                .sorted()
                .toList();
        if (members.size() != planned) {
            differences.add(new Difference(
                    "rack " + rack + " of " + datacenter, "made of nodes " + members, Plurals.format(planned, "node")));
        }
    }

    private boolean isLeaving(String place) {
        return leaving.contains(place.split(" ", 2)[0]);
    }

    // A joining node is listed before its datacenter and rack are known.
    private static boolean isKnownToItsPeers(Peer peer) {
        return !peer.datacenter().equals("unknown") && !peer.rack().equals("unknown");
    }

    private static String place(Peer peer) {
        return peer.datacenter() + " " + peer.rack();
    }
}
