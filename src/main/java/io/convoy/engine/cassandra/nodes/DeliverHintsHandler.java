package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.baseline.HintCounters;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.ring.GossipView;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.DeliverHints;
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
 * Waits until no node of a datacenter holds hints for other datacenters, because those writes would be lost when the
 * node is removed. A node's list of pending hints omits hints that it has only just written and hints for a node that
 * is down. All nodes must therefore be up, and the lists must stay empty for a short period.
 */
@Singleton
final class DeliverHintsHandler implements StepHandler<DeliverHints, DeliverHintsHandler.QuietPeriod> {

    static final Duration REQUIRED_QUIET_PERIOD = HintCounters.LISTING_DELAY;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final CassandraConnections connections;

    /**
     * The longest gap between two polls that still counts as continuous observation. After a longer gap, the wait for a
     * period without pending hints starts again, because a node may have been down unnoticed.
     */
    private static final Duration MAX_POLL_GAP = Duration.ofMinutes(1);

    /**
     * A period in which no poll has found a pending hint.
     *
     * @param since the start of the period
     * @param seen the time of the last poll
     */
    record QuietPeriod(Instant since, Instant seen) {}

    DeliverHintsHandler(CassandraConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(DeliverHints step, StepContext context, StepMemory<QuietPeriod> memory) {
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        Ring ring = Ring.readConfirmed(clusterConnections, clusterConnections.connectToAnyNode());
        List<String> coordinators =
                ring.peersIn(step.datacenter()).stream().map(Peer::address).toList();
        NodeResponses<Set<String>> hints = NodeResponses.queryAll(
                coordinators,
                node -> clusterConnections.capabilities(node).readHintTargetsOutside(step.datacenter()),
                connections.executor());
        // The counts of written hints are stored for HintDeliveryGuard, which needs to know how long they have been
        // unchanged before replicas are removed.
        HintCounters.trackCounters(
                context,
                step.datacenter(),
                NodeResponses.queryAll(
                                hints.results().keySet(),
                                node -> HintCounters.readTotalHints(clusterConnections.jmxNode(node)),
                                connections.executor())
                        .results());
        GossipView gossip = GossipView.readFromFirstReachable(ring.addresses(), clusterConnections);
        if (!gossip.isKnown()) {
            return evaluateQuietPeriod(
                    List.of("no node answers JMX, so Convoy cannot tell which nodes are down"), memory, context.now());
        }
        List<String> downNodes = ring.addresses().stream()
                .filter(node -> !gossip.liveNodes().contains(node))
                .toList();
        Outcome outcome = context.direction() == Direction.BACK
                ? evaluateRollback(hints, downNodes, memory, context.now())
                : evaluateQuietPeriod(listObstacles(hints, downNodes), memory, context.now());
        boolean areHintsListed = hints.results().keySet().stream()
                .allMatch(node -> clusterConnections.capabilities(node).has(NodeFeature.PENDING_HINTS));
        if (outcome instanceof Outcome.Done done && !areHintsListed) {
            List<String> evidence = new ArrayList<>(done.evidence());
            evidence.add(
                    "This version of Cassandra does not list its hints. Convoy inferred this from the counters of written and delivered hints");
            return new Outcome.Done(evidence);
        }
        return outcome;
    }

    /**
     * Decides, during a rollback, whether the datacenter's hints have been delivered. Nodes that are down and hints for
     * them are ignored, because such a node may be the reason for the rollback.
     */
    static Outcome evaluateRollback(
            NodeResponses<Set<String>> hints, List<String> downNodes, StepMemory<QuietPeriod> memory, Instant now) {
        Map<String, Set<String>> deliverableHints = new TreeMap<>();
        hints.results().forEach((node, hintTargets) -> {
            Set<String> reachableTargets = new TreeSet<>(hintTargets);
            downNodes.forEach(reachableTargets::remove);
            deliverableHints.put(node, reachableTargets);
        });
        Map<String, String> failures = new TreeMap<>(hints.failures());
        downNodes.forEach(failures::remove);
        Outcome outcome = evaluateQuietPeriod(
                listObstacles(new NodeResponses<>(deliverableHints, failures), List.of()), memory, now);
        return outcome instanceof Outcome.Done && !downNodes.isEmpty()
                ? Outcome.done(
                        "No hint for another node was left, but Convoy did not wait for " + String.join(", ", downNodes)
                                + " (down). If clients have written through the nodes that now go, repair the others")
                : outcome;
    }

    /**
     * Lists the reasons why a hint may still be undelivered.
     *
     * @param hints the addresses for which each node holds hints
     */
    static List<String> listObstacles(NodeResponses<Set<String>> hints, List<String> downNodes) {
        List<String> obstacles = new ArrayList<>();
        hints.results().forEach((node, hintTargets) -> {
            if (!hintTargets.isEmpty()) {
                obstacles.add(node + " still holds hints for " + String.join(", ", hintTargets));
            }
        });
        hints.failures()
                .forEach((node, reason) -> obstacles.add(node + " does not say whether it holds any (" + reason + ")"));
        downNodes.forEach(node -> obstacles.add(node + " is down or cut off"));
        return obstacles;
    }

    static Outcome evaluateQuietPeriod(List<String> obstacles, StepMemory<QuietPeriod> memory, Instant now) {
        if (!obstacles.isEmpty()) {
            memory.clear();
            return Outcome.waiting(
                    "Some hints may not be delivered yet: " + String.join("; ", obstacles), POLL_INTERVAL);
        }
        Instant quietSince = memory.get()
                .filter(period -> Duration.between(period.seen(), now).compareTo(MAX_POLL_GAP) <= 0)
                .map(QuietPeriod::since)
                .orElse(now);
        memory.set(new QuietPeriod(quietSince, now));
        return Duration.between(quietSince, now).compareTo(REQUIRED_QUIET_PERIOD) < 0
                ? Outcome.waiting(
                        "No hints left since " + DurationText.formatInstant(quietSince)
                                + "; this must stay so for a while",
                        POLL_INTERVAL)
                : Outcome.done("All nodes were up from " + DurationText.formatInstant(quietSince) + " to "
                        + DurationText.formatInstant(now) + ", and no hint for another node was left");
    }
}
