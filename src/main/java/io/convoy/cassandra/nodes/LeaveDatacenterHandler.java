package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.ring.DatacenterUse;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.LeaveDatacenter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Removes all nodes of a datacenter from the ring, one at a time, once no keyspace needs them. */
@Singleton
final class LeaveDatacenterHandler implements StepHandler<LeaveDatacenter, Leaving> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);
    private static final Duration LOOK_LATER = Duration.ofSeconds(5);

    private final CassandraConnections links;
    private final NodeDeparture departure;

    LeaveDatacenterHandler(CassandraConnections links) {
        this.links = links;
        this.departure = new NodeDeparture();
    }

    @Override
    public Class<LeaveDatacenter> stepType() {
        return LeaveDatacenter.class;
    }

    @Override
    public Class<Leaving> memoryType() {
        return Leaving.class;
    }

    @Override
    public Outcome advance(LeaveDatacenter step, StepContext context, StepMemory<Leaving> memory) {
        ClusterConnections link = links.to(context.cluster());
        CqlNode node = link.anyCql();
        Ring ring = Ring.of(link, node);
        List<Peer> members = downFirst(ring.in(step.datacenter()), link, ring);
        if (members.isEmpty()) {
            return Outcome.done("No node of " + step.datacenter() + " is a member of the ring");
        }
        if (members.size() == ring.peers().size()) {
            return Outcome.giveUp(step.datacenter() + " is the only datacenter of the ring: nothing was done");
        }
        String needed = DatacenterUse.describeNeed(context.cluster(), context.notes(), step.datacenter(), node);
        if (!needed.isEmpty()) {
            return Outcome.giveUp(
                    "Datacenter " + step.datacenter() + " cannot leave, keyspaces are replicated to it: " + needed);
        }
        Optional<String> rebuilding = rebuilding(link, members);
        if (rebuilding.isPresent()) {
            return Outcome.waiting(rebuilding.get(), LOOK_LATER);
        }
        return leave(step, link, members, memory);
    }

    private Outcome leave(
            LeaveDatacenter step, ClusterConnections link, List<Peer> members, StepMemory<Leaving> memory) {
        String address = members.get(0).address();
        NodeDeparture.State state = departure.advance(link, address, true, memory);
        if (state.failed()) {
            return Outcome.retry(state.words());
        }
        String detail = Plurals.format(members.size(), "node") + " of " + step.datacenter()
                + (members.size() == 1 ? " is still a member; " : " are still members; ") + state.words();
        return Outcome.waiting(detail, LOOK_AGAIN);
    }

    /**
     * Sorts the nodes that are down to the front. A leaving node streams to its peers, which fails while one of them is
     * down.
     */
    private static List<Peer> downFirst(List<Peer> members, ClusterConnections link, Ring ring) {
        Set<String> live = GossipView.ofAny(ring.addresses(), link).live();
        return members.stream()
                .sorted(Comparator.comparing(peer -> live.contains(peer.address())))
                .toList();
    }

    private Optional<String> rebuilding(ClusterConnections link, List<Peer> members) {
        NodeAnswers<Boolean> rebuilding = NodeAnswers.ask(
                members.stream().map(Peer::address).toList(),
                address -> new NodeViews(link.cql(address))
                        .streams().stream().anyMatch(stream -> stream.isRebuild() && stream.isRunning()),
                links.threads());
        return rebuilding.given().entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(entry -> entry.getKey() + " is still rebuilding, which cannot be stopped; it leaves afterwards")
                .findFirst();
    }
}
