package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.ring.DatacenterDependencies;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Removes all nodes of a datacenter from the ring, one at a time, once no keyspace needs them. */
@Singleton
final class LeaveDatacenterHandler implements StepHandler<LeaveDatacenter, DepartureAttempt> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration REBUILD_POLL_INTERVAL = Duration.ofSeconds(5);

    private final CassandraConnections connections;
    private final NodeDeparture departure;

    LeaveDatacenterHandler(CassandraConnections connections) {
        this.connections = connections;
        this.departure = new NodeDeparture();
    }

    @Override
    public Outcome advance(LeaveDatacenter step, StepContext context, StepMemory<DepartureAttempt> memory) {
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        CqlNode node = clusterConnections.connectToAnyNode();
        Ring ring = Ring.readConfirmed(clusterConnections, node);
        List<Peer> members = sortDownNodesFirst(ring.peersIn(step.datacenter()), clusterConnections, ring);
        if (members.isEmpty()) {
            return Outcome.done("No node of " + step.datacenter() + " is a member of the ring");
        }
        if (members.size() == ring.peers().size()) {
            return Outcome.giveUp(step.datacenter() + " is the only datacenter of the ring: nothing was done");
        }
        String dependentKeyspaces = DatacenterDependencies.describeDependentKeyspaces(
                context.cluster(), context.notes(), step.datacenter(), node);
        if (!dependentKeyspaces.isEmpty()) {
            return Outcome.giveUp("Datacenter " + step.datacenter() + " cannot leave, keyspaces are replicated to it: "
                    + dependentKeyspaces);
        }
        Optional<String> runningRebuild = findRunningRebuild(clusterConnections, members);
        if (runningRebuild.isPresent()) {
            return Outcome.waiting(runningRebuild.get(), REBUILD_POLL_INTERVAL);
        }
        return removeFirstMember(step, clusterConnections, members, memory, context.proof());
    }

    /**
     * Starts or advances the removal of the first listed node: a forced decommission if it is up, or {@code removenode}
     * if it is down. The step is done only when a later poll finds no member left.
     */
    private Outcome removeFirstMember(
            LeaveDatacenter step,
            ClusterConnections clusterConnections,
            List<Peer> members,
            StepMemory<DepartureAttempt> memory,
            DeletionProof proof) {
        Deletable.RingMember member = new Deletable.RingMember(members.get(0).address(), step.datacenter());
        NodeDeparture.DepartureState state = departure.pollDeparture(clusterConnections, member, true, memory, proof);
        if (state.hasFailed()) {
            return Outcome.retry(state.description());
        }
        String detail = Plurals.format(members.size(), "node") + " of " + step.datacenter()
                + (members.size() == 1 ? " is still a member; " : " are still members; ") + state.description();
        return Outcome.waiting(detail, POLL_INTERVAL);
    }

    /**
     * Sorts the nodes that are down to the front. A leaving node streams to its peers, which fails while one of them is
     * down.
     */
    private static List<Peer> sortDownNodesFirst(List<Peer> members, ClusterConnections clusterConnections, Ring ring) {
        Set<String> liveNodes = GossipView.readFromFirstReachable(ring.addresses(), clusterConnections)
                .liveNodes();
        return members.stream()
                .sorted(Comparator.comparing(peer -> liveNodes.contains(peer.address())))
                .toList();
    }

    private Optional<String> findRunningRebuild(ClusterConnections clusterConnections, List<Peer> members) {
        NodeResponses<Boolean> responses = NodeResponses.queryAll(
                members.stream().map(Peer::address).toList(),
                address -> clusterConnections.capabilities(address).readStreams().stream()
                        .anyMatch(stream -> stream.isRebuild() && stream.isRunning()),
                connections.executor());
        return responses.results().entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(entry -> entry.getKey() + " is still rebuilding, which cannot be stopped; it leaves afterwards")
                .findFirst();
    }
}
