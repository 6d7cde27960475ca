package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaAgreement;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Waits until every node of the cluster sees the nodes of a new datacenter as full members. In messages, a node's
 * "order" is the specification that Convoy gave to the operator or tool that created the node.
 */
@Singleton
final class JoinDatacenterHandler implements StatelessHandler<JoinDatacenter> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    private final CassandraConnections connections;
    private final SchemaAgreement agreement;

    JoinDatacenterHandler(CassandraConnections connections) {
        this.connections = connections;
        this.agreement = new SchemaAgreement(connections);
    }

    @Override
    public Outcome advance(JoinDatacenter step, StepContext context) {
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        Ring ring = Ring.of(clusterConnections);
        Map<String, Integer> nodesPerRack = ring.peersIn(step.datacenter()).stream()
                .collect(Collectors.groupingBy(Peer::rack, TreeMap::new, Collectors.summingInt(peer -> 1)));
        Optional<String> misplacement = findWrongDatacenter(step, clusterConnections.directory(), ring)
                .or(() -> findWrongRack(step, nodesPerRack)
                        .map(problem -> problem + describeDownNodes(step, clusterConnections, ring)));
        if (misplacement.isPresent()) {
            return new Outcome.Blocked(CassandraCode.NODE_MISPLACED, misplacement.get(), BLOCKED_POLL_INTERVAL);
        }
        NodeResponses<String> modes = NodeResponses.queryAll(
                ring.addresses(),
                address -> describeNodeState(clusterConnections, address, ring),
                connections.executor());
        List<Progress.Part> parts = ring.peersIn(step.datacenter()).stream()
                .map(peer -> toProgressPart(peer, modes))
                .toList();
        int expectedNodes = step.nodesPerRack().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        List<String> obstacles = new ArrayList<>();
        if (!nodesPerRack.equals(step.nodesPerRack())) {
            obstacles.add(
                    parts.size() + " of " + expectedNodes
                            + " nodes are in the ring (to join, a node and its seeds must reach each other on the storage port)");
        }
        modes.results().forEach((address, mode) -> {
            if (!mode.equals("NORMAL")) {
                obstacles.add(address + " " + mode);
            }
        });
        modes.failures().values().forEach(obstacles::add);
        if (obstacles.isEmpty()) {
            agreement.findDisagreement(clusterConnections, ring).ifPresent(obstacles::add);
        }
        if (obstacles.isEmpty()) {
            return Outcome.done("All " + expectedNodes + " nodes of " + step.datacenter()
                    + " are up and normal in racks " + nodesPerRack
                    + ", every node of the cluster sees all others up, and all have the same schema version");
        }
        String detail = "Datacenter " + step.datacenter() + " has not joined yet: " + String.join("; ", obstacles);
        double fraction =
                parts.stream().mapToDouble(part -> part.fraction().orElse(0)).sum() / Math.max(1, expectedNodes);
        return new Outcome.Waiting(Progress.of(detail, fraction, parts), POLL_INTERVAL);
    }

    /**
     * Returns a message if a planned node has joined another datacenter. That happens with a wrong snitch or rackdc
     * file, and the step would wait for the node forever.
     */
    static Optional<String> findWrongDatacenter(JoinDatacenter step, NodeDirectory directory, Ring ring) {
        return ring.peers().stream()
                .filter(peer -> peer.findIn(directory)
                        .filter(node -> node.datacenter().equals(step.datacenter()))
                        .isPresent())
                // Gossip lists a node's datacenter as "unknown" until it has received the real one.
                .filter(peer -> !peer.datacenter().equals(step.datacenter())
                        && !peer.datacenter().equals("unknown"))
                .findFirst()
                .map(
                        peer -> "Node " + peer.address() + " has joined datacenter " + peer.datacenter() + ", expected "
                                + step.datacenter()
                                + ": its endpoint_snitch or cassandra-rackdc.properties differs from its order."
                                + " If it was a member before this run, leave it alone and roll back. If it was created for this run,"
                                + " it may answer reads without having data. Decommission it, delete its data and let it join again as ordered");
    }

    private static Optional<String> findWrongRack(JoinDatacenter step, Map<String, Integer> nodesPerRack) {
        return nodesPerRack.entrySet().stream()
                .filter(rack -> rack.getValue() > step.nodesPerRack().getOrDefault(rack.getKey(), 0))
                .findFirst()
                .map(rack -> "Datacenter " + step.datacenter() + " has " + rack.getValue() + " nodes in rack "
                        + rack.getKey() + ", but the plan has " + step.nodesPerRack()
                        + ": a node's rack cannot be changed after it has joined. Decommission it, delete its data and"
                        + " let it join again in the planned rack");
    }

    /** A node that a forgotten rollback has deleted is still in the ring, and cannot be decommissioned. */
    private static String describeDownNodes(JoinDatacenter step, ClusterConnections clusterConnections, Ring ring) {
        GossipView gossip = GossipView.readFromFirstReachable(ring.addresses(), clusterConnections);
        return gossip.selectDown(ring.peersIn(step.datacenter())).stream()
                .map(peer ->
                        ". " + peer.address() + " is down: if it is left from an earlier attempt and gone for good, run"
                                + " 'nodetool removenode " + peer.hostId() + "'")
                .collect(Collectors.joining());
    }

    /**
     * Returns {@code NORMAL} if the node's operation mode is {@code NORMAL} and it sees all other nodes as up.
     * Otherwise returns a phrase that describes the problem.
     */
    private static String describeNodeState(ClusterConnections clusterConnections, String address, Ring ring) {
        StorageService storageService = clusterConnections.storageService(address);
        String mode = storageService.operationMode();
        if (!mode.equals("NORMAL")) {
            return "is " + mode;
        }
        List<String> liveNodes = storageService.liveNodes();
        List<String> nodesSeenDown = ring.addresses().stream()
                .filter(other -> !liveNodes.contains(other))
                .toList();
        return nodesSeenDown.isEmpty() ? mode : "does not see " + String.join(", ", nodesSeenDown) + " up";
    }

    private static Progress.Part toProgressPart(Peer peer, NodeResponses<String> modes) {
        String mode = modes.results().getOrDefault(peer.address(), "does not answer");
        return new Progress.Part(peer.address(), mode, OptionalDouble.of(mode.equals("NORMAL") ? 1 : 0));
    }
}
