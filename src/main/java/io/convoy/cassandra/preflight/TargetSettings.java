package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.ring.Topology;
import io.convoy.cassandra.settings.EffectiveSettings;
import io.convoy.cassandra.settings.SettingKeys;
import io.convoy.cassandra.settings.TokenLayout;
import io.convoy.inventory.model.Provisioning;
import io.convoy.plan.model.PlannedNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the settings with which the new nodes are ordered. The source's settings are overridden first by what the
 * migration requires and then by the inventory's {@code target.settings}.
 */
public final class TargetSettings {

    static final String GOSSIPING_SNITCH = "GossipingPropertyFileSnitch";

    /**
     * The snitches that read datacenter and rack from a cloud's metadata service, each with the inventory's names for
     * that provider.
     */
    static final Map<String, Set<String>> CLOUD_SNITCHES = Map.of(
            "Ec2Snitch", Set.of("aws", "amazon", "ec2"),
            "Ec2MultiRegionSnitch", Set.of("aws", "amazon", "ec2"),
            "GoogleCloudSnitch", Set.of("gcp", "google", "gce"),
            "AzureSnitch", Set.of("azure"),
            "AlibabaCloudSnitch", Set.of("alibaba", "aliyun"),
            "CloudstackSnitch", Set.of("cloudstack"));

    private static final int MOST_SEEDS = 3;
    private static final int USUAL_TOKENS = 16;

    /** The largest {@code num_tokens} that Cassandra accepts. */
    static final int MOST_TOKENS = 1536;

    private final DatacenterMigration move;
    private final EffectiveSettings source;

    public TargetSettings(DatacenterMigration move) {
        this.move = move;
        this.source = move.sourceSettings();
    }

    /**
     * Returns the {@code cassandra.yaml} settings for all new nodes. The key {@code seeds} represents the seed
     * provider's parameter.
     */
    public Map<String, String> ordered() {
        Map<String, String> settings = new TreeMap<>();
        move.observed().ifPresent(topology -> {
            settings.put("cluster_name", topology.clusterName());
            settings.put("partitioner", topology.partitioner());
        });
        settings.putAll(expected().portable());
        settings.put("auto_bootstrap", "false");
        List<String> seeds = seeds();
        if (!seeds.isEmpty()) {
            settings.put("seeds", String.join(",", seeds));
        }
        settings.putAll(planned());
        settings.putAll(chosen());
        return settings;
    }

    /** Returns the effective settings that a new node is expected to report. */
    EffectiveSettings expected() {
        return source.with(planned()).with(chosen());
    }

    /**
     * Returns the settings that the plan sets itself, regardless of the source's values. The map is empty if
     * k8ssandra-operator manages the nodes.
     */
    public Map<String, String> planned() {
        if (move.isOperated()) {
            return Map.of();
        }
        return move.observed()
                .map(topology ->
                        Map.of(SettingKeys.SNITCH, snitch(topology), SettingKeys.TOKENS, String.valueOf(tokens())))
                .orElse(Map.of());
    }

    /** Returns the inventory's {@code target.settings}, with canonical keys. */
    public Map<String, String> chosen() {
        Map<String, String> chosen = new TreeMap<>();
        Provisioning.of(move.cluster())
                .settings()
                .forEach((key, value) -> chosen.put(SettingKeys.canonical(key), value));
        return chosen;
    }

    /**
     * Returns the snitch for the new nodes. A cloud snitch is replaced, because it works only in its own cloud and
     * ignores the inventory's names even there.
     */
    private String snitch(Topology topology) {
        return CLOUD_SNITCHES.containsKey(topology.snitch())
                ? GOSSIPING_SNITCH
                : source.find(SettingKeys.SNITCH).orElse(topology.snitch());
    }

    /**
     * Returns the {@code initial_token} setting of each new node, by node name. The map is empty if the ring was not
     * observed.
     */
    public Map<String, Map<String, String>> nodeSettings() {
        Map<String, Map<String, String>> settings = new TreeMap<>();
        move.observed().ifPresent(topology -> layout().tokens(
                        tokens(),
                        topology.clusterName() + "/" + move.targetName(),
                        topology.configuration().tokens())
                .forEach((node, tokens) -> settings.put(
                        node,
                        Map.of(
                                "initial_token",
                                tokens.stream().map(String::valueOf).collect(Collectors.joining(","))))));
        return settings;
    }

    TokenLayout layout() {
        return TokenLayout.of(
                move.targetNodes().stream().collect(Collectors.toMap(PlannedNode::name, PlannedNode::rack)),
                replicas());
    }

    /**
     * Returns the replication factor for which the tokens are balanced: the highest of any user keyspace in the new
     * datacenter.
     */
    public int replicas() {
        return move.keyspaces().stream()
                .filter(keyspace -> !keyspace.isSystem())
                .mapToInt(keyspace -> keyspace.spread().replicasIn(move.targetName()))
                .filter(replicas -> replicas > 0)
                .max()
                .orElse(Math.min(3, move.target().nodeCount()));
    }

    /** Returns the Cassandra version of the new nodes. */
    public String version() {
        return Provisioning.of(move.cluster()).version().orElseGet(this::sourceVersion);
    }

    /**
     * Returns the Cassandra version of the source nodes, or the inventory's version if the ring was not observed or
     * runs several versions.
     */
    public String sourceVersion() {
        List<String> seen = move.members(move.source()).stream()
                .map(Member::version)
                .distinct()
                .toList();
        return seen.size() == 1 ? seen.get(0) : move.cluster().version();
    }

    /** Returns the CQL port of the source nodes, if it was read. */
    public Optional<Integer> sourcePort() {
        return source.find(SettingKeys.NATIVE_PORT).flatMap(value -> number(value, 0xFFFF));
    }

    /** Returns the CQL port of the new nodes, if it is known. */
    public Optional<Integer> port() {
        return expected().find(SettingKeys.NATIVE_PORT).flatMap(value -> number(value, 0xFFFF));
    }

    /**
     * Chooses the seeds of the new nodes from both datacenters. Source seeds introduce the new nodes to the ring, and
     * new seeds keep the list valid after the source is removed. A seed never bootstraps, but the new nodes are not
     * meant to bootstrap anyway.
     */
    private List<String> seeds() {
        Set<Optional<String>> down = move.members(move.source()).stream()
                .filter(member -> !member.up())
                .map(member -> Optional.of(member.address()))
                .collect(Collectors.toSet());
        List<String> old = seedsAmong(move.sourceNodes().stream()
                .filter(node -> !down.contains(node.address()))
                .toList());
        return old.isEmpty() || whyNoNewSeeds().isPresent()
                ? old
                : Stream.concat(old.stream(), seedsAmong(move.targetNodes()).stream())
                        .toList();
    }

    /**
     * Returns the reason why new nodes cannot be seeds from their first start, phrased as the beginning of a sentence.
     * The result is empty if they can.
     */
    Optional<String> whyNoNewSeeds() {
        if (seedsAmong(move.targetNodes()).isEmpty()) {
            return Optional.of("The inventory names no address in " + move.targetName());
        }
        // Cassandra writes the default role with timestamp 0. A recreated role therefore loses against an altered one,
        // but not against one that was dropped long ago.
        return move.observed()
                .filter(topology ->
                        source.requiresLogin() && topology.configuration().defaultRoleMissing())
                .map(topology ->
                        "The cluster has no role 'cassandra', and a new seed that cannot reach the old nodes would"
                                + " start alone and create it again, with its default password");
    }

    /** Chooses seed addresses, preferring nodes in different racks so that a seed survives the loss of one rack. */
    private static List<String> seedsAmong(List<PlannedNode> nodes) {
        Set<String> racks = new HashSet<>();
        List<String> first = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (PlannedNode node : nodes) {
            node.address().ifPresent(address -> (racks.add(node.rack()) ? first : others).add(address));
        }
        return Stream.concat(first.stream(), others.stream()).limit(MOST_SEEDS).toList();
    }

    private int tokens() {
        return Optional.ofNullable(chosen().get(SettingKeys.TOKENS))
                .flatMap(value -> number(value, MOST_TOKENS))
                .orElseGet(this::sourceTokens);
    }

    private int sourceTokens() {
        Map<Integer, Long> nodesByTokens = move.members(move.source()).stream()
                .filter(member -> member.tokens() > 0)
                .collect(Collectors.groupingBy(Member::tokens, TreeMap::new, Collectors.counting()));
        return nodesByTokens.entrySet().stream()
                .max(Map.Entry.<Integer, Long>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
                .map(Map.Entry::getKey)
                .orElse(USUAL_TOKENS);
    }

    /** Parses a whole number from 1 to {@code max}, and returns empty for any other text. */
    static Optional<Integer> number(String text, int limit) {
        return Optional.of(text)
                .filter(digits -> digits.matches("[1-9]\\d{0,8}"))
                .map(Integer::valueOf)
                .filter(number -> number <= limit);
    }
}
