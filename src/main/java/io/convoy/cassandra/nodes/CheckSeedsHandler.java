package io.convoy.cassandra.nodes;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.AddressOrder;
import io.convoy.cassandra.ring.Peer;
import io.convoy.cassandra.ring.Ring;
import io.convoy.cassandra.settings.EffectiveSettings;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.CheckSeeds;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the seeds and {@code auto_bootstrap} of the nodes that remain after a migration.
 *
 * <p>A node with no seed in the ring cannot start after a full cluster stop, so the step waits for the operator. Two
 * harmless cases are only listed as follow-ups in the evidence: stale seeds next to valid ones, and {@code
 * auto_bootstrap}, which matters only at a node's first start.
 */
@Singleton
final class CheckSeedsHandler implements StatelessHandler<CheckSeeds> {

    private static final Duration CHECK_AGAIN = Duration.ofSeconds(5);
    private static final int SEEDS_PER_DATACENTER = 3;

    private final CassandraConnections links;

    /**
     * The startup settings of one node.
     *
     * @param seeds the addresses in the node's seed list, including its own
     * @param autoBootstrap whether the node was started with {@code auto_bootstrap: true}
     */
    record Startup(Set<String> seeds, boolean bootstraps) {}

    CheckSeedsHandler(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public Class<CheckSeeds> stepType() {
        return CheckSeeds.class;
    }

    @Override
    public Outcome advance(CheckSeeds step, StepContext context) {
        ClusterConnections link = links.to(context.cluster());
        Ring ring = Ring.of(link);
        NodeAnswers<Startup> nodes = NodeAnswers.ask(ring.addresses(), node -> read(link, node), links.threads());
        return judge(ring.peers(), nodes, Acceptance.of(context));
    }

    private static Startup read(ClusterConnections link, String node) {
        EffectiveSettings settings = EffectiveSettings.of(new NodeViews(link.cql(node)).settings());
        Set<String> seeds = new TreeSet<>(link.jmx(node)
                .reloadSeeds()
                .orElseThrow(() -> new UnreachableException(
                        node + " cannot read the seeds from its cassandra.yaml; see its log")));
        // The reloaded list omits the node itself, so only the list from its startup shows whether it is a seed.
        String atStart = settings.find("seed_provider.parameters.seeds").orElse("");
        if (Arrays.stream(atStart.split(",", -1))
                .map(String::strip)
                .anyMatch(seed -> seed.equals(node) || seed.startsWith(node + ":"))) {
            seeds.add(node);
        }
        return new Startup(seeds, settings.has("auto_bootstrap", "true"));
    }

    static Outcome judge(List<Peer> ring, NodeAnswers<Startup> nodes, Acceptance acceptance) {
        Set<String> members = ring.stream().map(Peer::address).collect(Collectors.toSet());
        String change =
                "set seed_provider's seeds to \"" + String.join(",", suggestSeeds(ring)) + "\" in cassandra.yaml";
        List<String> stranded = select(nodes, node -> Collections.disjoint(node.seeds(), members));
        List<String> outdated = select(nodes, node -> !members.containsAll(node.seeds()));
        List<String> withoutBootstrap = select(nodes, node -> !node.bootstraps());
        if (!stranded.isEmpty() && acceptance.reason().isEmpty()) {
            return Outcome.NeedsOperator.of(
                    "No seed of " + String.join(", ", stranded) + " is still in the ring",
                    List.of(
                            "On " + String.join(", ", stranded) + ", " + change
                                    + ". Convoy has the nodes reload the list;"
                                    + " only a node that is to be its own single seed needs a restart.",
                            "To finish the run without this change: " + acceptance.command()),
                    CHECK_AGAIN);
        }
        List<String> evidence = new ArrayList<>();
        evidence.add(
                stranded.isEmpty()
                        ? "Of " + Plurals.format(nodes.given().size(), "node")
                                + " that answered, each has a seed that is in the ring"
                        : "Accepted that no seed of " + String.join(", ", stranded) + " is in the ring: "
                                + acceptance.reason().orElse(""));
        if (!outdated.isEmpty()) {
            evidence.add(
                    "Follow-up: the seeds of " + String.join(", ", outdated) + " name nodes that have left; " + change);
        }
        if (!withoutBootstrap.isEmpty()) {
            evidence.add("Follow-up: " + String.join(", ", withoutBootstrap)
                    + " started with auto_bootstrap: false, which does no harm"
                    + " to a node that has joined. Remove auto_bootstrap and initial_token from cassandra.yaml and from its"
                    + " template, or a node that is added later joins empty");
        }
        nodes.silent().forEach((node, why) -> evidence.add("Not checked on " + node + ": " + why));
        return nodes.given().isEmpty() && acceptance.reason().isEmpty()
                ? new Outcome.Blocked(
                        "No node's seeds could be read: "
                                + String.join("; ", nodes.silent().values()),
                        CHECK_AGAIN)
                : new Outcome.Done(evidence);
    }

    private static List<String> select(NodeAnswers<Startup> nodes, Predicate<Startup> condition) {
        return nodes.given().entrySet().stream()
                .filter(node -> condition.test(node.getValue()))
                .map(Map.Entry::getKey)
                .sorted(AddressOrder.BY_NUMBER)
                .toList();
    }

    /** Suggests up to three seeds for each datacenter, from different racks if possible. */
    private static List<String> suggestSeeds(List<Peer> ring) {
        Map<String, List<Peer>> datacenters = ring.stream()
                .sorted(Comparator.comparing(Peer::address, AddressOrder.BY_NUMBER))
                .collect(Collectors.groupingBy(Peer::datacenter, TreeMap::new, Collectors.toList()));
        List<String> seeds = new ArrayList<>();
        for (List<Peer> peers : datacenters.values()) {
            Map<String, Peer> firstInRack = new TreeMap<>();
            peers.forEach(peer -> firstInRack.putIfAbsent(peer.rack(), peer));
            Stream.concat(firstInRack.values().stream(), peers.stream())
                    .map(Peer::address)
                    .distinct()
                    .limit(SEEDS_PER_DATACENTER)
                    .forEach(seeds::add);
        }
        return seeds;
    }
}
