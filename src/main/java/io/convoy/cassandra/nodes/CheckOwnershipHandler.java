package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.CqlNode;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.settings.TokenLayout;
import io.convoy.cassandra.settings.TokenOwnership;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.CheckOwnership;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks from the ring's tokens that the new nodes will own balanced shares of the data, before any of them has data.
 */
@Singleton
final class CheckOwnershipHandler implements StatelessHandler<CheckOwnership> {

    private static final Duration CHECK_AGAIN = Duration.ofSeconds(5);

    private final CassandraConnections links;

    CheckOwnershipHandler(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public Class<CheckOwnership> stepType() {
        return CheckOwnership.class;
    }

    @Override
    public Outcome advance(CheckOwnership step, StepContext context) {
        ClusterConnections link = links.to(context.cluster());
        CqlNode node = link.anyCql();
        Map<String, String> racks =
                Ring.of(link, node).in(step.datacenter()).stream().collect(Collectors.toMap(Peer::address, Peer::rack));
        return judge(step, racks, Ring.readTokens(node), Acceptance.of(context));
    }

    static Outcome judge(
            CheckOwnership step, Map<String, String> racks, Map<String, List<Long>> tokens, Acceptance acceptance) {
        NavigableMap<Long, String> ring = new TreeMap<>();
        racks.keySet().forEach(node -> tokens.getOrDefault(node, List.of()).forEach(token -> ring.put(token, node)));
        if (racks.isEmpty() || !Set.copyOf(ring.values()).equals(racks.keySet())) {
            return Outcome.waiting("Not every node of " + step.datacenter() + " has tokens in the ring", CHECK_AGAIN);
        }
        Map<String, Double> shares = TokenOwnership.shares(ring, racks, step.replicas());
        Map.Entry<String, Double> fullest = Collections.max(shares.entrySet(), Map.Entry.comparingByValue());
        double balanced = TokenLayout.of(racks, step.replicas()).largestShare();
        String measured =
                "With " + Plurals.format(step.replicas(), "replica") + ", the nodes of " + step.datacenter() + " own from "
                        + percent(Collections.min(shares.values())) + " to " + percent(fullest.getValue()) + " ("
                        + fullest.getKey()
                        + ") of the data; with balanced tokens in these racks, the fullest owns " + percent(balanced);
        if (fullest.getValue() <= balanced * TokenLayout.TOLERANCE) {
            return Outcome.done(measured);
        }
        return acceptance
                .reason()
                .map(reason -> Outcome.done(measured, "The imbalance was accepted: " + reason))
                .orElseGet(() -> new Outcome.Blocked(
                        measured
                                + ". Roll back and start the nodes with the initial_token of their orders, or accept the"
                                + " imbalance: " + acceptance.command(),
                        CHECK_AGAIN));
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, "%.1f %%", 100 * share);
    }
}
