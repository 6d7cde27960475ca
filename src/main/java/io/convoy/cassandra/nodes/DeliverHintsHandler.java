package io.convoy.cassandra.nodes;

import io.convoy.base.DurationText;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.marks.HintCounters;
import io.convoy.cassandra.ring.GossipView;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.plan.model.CassandraStep.DeliverHints;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Waits until no node of a datacenter holds hints for nodes in other datacenters, because those writes would be lost
 * with the node. A node lists neither hints that it has only just written nor hints for a node that is down. All nodes
 * must therefore be up, and no hint may appear for a quiet period.
 */
@Singleton
final class DeliverHintsHandler implements StepHandler<DeliverHints, DeliverHintsHandler.Quiet> {

    static final Duration LONG_ENOUGH = HintCounters.UNTIL_LISTED;

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);

    private final CassandraConnections links;

    /** The gap between two polls after which the quiet period restarts, because a node may have been down unnoticed. */
    private static final Duration NOT_LOOKED = Duration.ofMinutes(1);

    /**
     * The period in which no hint has been seen.
     *
     * @param since the start of the period
     * @param seen the time of the last poll
     */
    record Quiet(Instant since, Instant seen) {}

    DeliverHintsHandler(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public Class<DeliverHints> stepType() {
        return DeliverHints.class;
    }

    @Override
    public Class<Quiet> memoryType() {
        return Quiet.class;
    }

    @Override
    public Outcome advance(DeliverHints step, StepContext context, StepMemory<Quiet> memory) {
        ClusterConnections link = links.to(context.cluster());
        Ring ring = Ring.of(link);
        List<String> coordinators =
                ring.in(step.datacenter()).stream().map(Peer::address).toList();
        NodeAnswers<Set<String>> hints = NodeAnswers.ask(
                coordinators, node -> new NodeViews(link.cql(node)).hintsOutside(step.datacenter()), links.threads());
        // The counters are recorded so that the guard of the next deletion knows how long no hint has been written.
        HintCounters.track(
                context,
                step.datacenter(),
                NodeAnswers.ask(hints.given().keySet(), node -> HintCounters.read(link.jmxNode(node)), links.threads())
                        .given());
        Set<String> live = GossipView.ofAny(ring.addresses(), link).live();
        List<String> down =
                ring.addresses().stream().filter(node -> !live.contains(node)).toList();
        return context.direction() == Direction.BACK
                ? goBack(hints, down, memory, context.now())
                : judge(obstacles(hints, down), memory, context.now());
    }

    /**
     * Evaluates the hints during a rollback, ignoring nodes that are down. Such a node may be the reason for the
     * rollback.
     */
    static Outcome goBack(NodeAnswers<Set<String>> hints, List<String> down, StepMemory<Quiet> memory, Instant now) {
        Map<String, Set<String>> deliverable = new TreeMap<>();
        hints.given().forEach((node, missed) -> {
            Set<String> reachable = new TreeSet<>(missed);
            down.forEach(reachable::remove);
            deliverable.put(node, reachable);
        });
        Map<String, String> silent = new TreeMap<>(hints.silent());
        down.forEach(silent::remove);
        Outcome outcome = judge(obstacles(new NodeAnswers<>(deliverable, silent), List.of()), memory, now);
        return outcome instanceof Outcome.Done && !down.isEmpty()
                ? Outcome.done("No hint for another node was left, but nobody waited for " + String.join(", ", down)
                        + " (down). If clients have written through the nodes that now go, repair the others")
                : outcome;
    }

    /**
     * Lists the reasons why a hint may still be undelivered.
     *
     * @param hints the addresses for which each node holds hints
     */
    static List<String> obstacles(NodeAnswers<Set<String>> hints, List<String> down) {
        List<String> obstacles = new ArrayList<>();
        hints.given().forEach((node, missed) -> {
            if (!missed.isEmpty()) {
                obstacles.add(node + " still holds hints for " + String.join(", ", missed));
            }
        });
        hints.silent().forEach((node, why) -> obstacles.add(node + " does not say whether it holds any (" + why + ")"));
        down.forEach(node -> obstacles.add(node + " is down"));
        return obstacles;
    }

    static Outcome judge(List<String> obstacles, StepMemory<Quiet> memory, Instant now) {
        if (!obstacles.isEmpty()) {
            memory.clear();
            return Outcome.waiting("Some hints may not be delivered yet: " + String.join("; ", obstacles), LOOK_AGAIN);
        }
        Instant since = memory.get()
                .filter(quiet -> Duration.between(quiet.seen(), now).compareTo(NOT_LOOKED) <= 0)
                .map(Quiet::since)
                .orElse(now);
        memory.set(new Quiet(since, now));
        return Duration.between(since, now).compareTo(LONG_ENOUGH) < 0
                ? Outcome.waiting(
                        "No hints left since " + DurationText.formatInstant(since) + "; this must stay so for a while",
                        LOOK_AGAIN)
                : Outcome.done("All nodes were up from " + DurationText.formatInstant(since) + " to "
                        + DurationText.formatInstant(now) + ", and no hint for another node was left");
    }
}
