package io.convoy.engine.cassandra.preflight;

import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.engine.cassandra.settings.SettingKeys;
import io.convoy.engine.cassandra.settings.TokenLayout;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.CassandraSeeds;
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
 * Computes the {@code cassandra.yaml} settings that Convoy requests for the new nodes. It starts from the old
 * datacenter's settings, and overrides them first with what the migration requires and then with the inventory's {@code
 * target.settings}.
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

    /**
     * The values in which the {@code cassandra.yaml} that ships with 3.11 differs from the built-in defaults, and which
     * its nodes do not report. An order replaces that file.
     */
    private static final Map<String, String> SHIPPED_SETTINGS = Map.of(
            "disk_failure_policy",
            "stop",
            "internode_compression",
            "dc",
            "inter_dc_tcp_nodelay",
            "false",
            "gc_warn_threshold_in_ms",
            "1000");

    private static final int MAX_SEEDS = 3;
    private static final int DEFAULT_NUM_TOKENS = 16;

    /** The largest {@code num_tokens} that Cassandra accepts. */
    static final int MAX_NUM_TOKENS = 1536;

    private final DatacenterMigration migration;
    private final EffectiveSettings sourceSettings;

    public TargetSettings(DatacenterMigration migration) {
        this.migration = migration;
        this.sourceSettings = migration.sourceSettings();
    }

    /**
     * Returns the {@code cassandra.yaml} settings that all new nodes share, for their provisioning requests. The key
     * {@code seeds} stands for the seed provider's parameter of that name.
     */
    public Map<String, String> settingsToOrder() {
        Map<String, String> settings = new TreeMap<>();
        migration.observedTopology().ifPresent(topology -> {
            settings.put("cluster_name", topology.clusterName());
            settings.put("partitioner", topology.partitioner());
        });
        settings.putAll(expectedSettings().portableSettings());
        settings.put("auto_bootstrap", "false");
        List<String> seeds = chooseSeeds();
        // An empty list blocks the plan. Without the key, the provisioner's template would choose the seeds.
        if (!seeds.isEmpty() || migration.observedTopology().isPresent()) {
            settings.put("seeds", String.join(",", seeds));
        }
        settings.putAll(plannedSettings());
        settings.putAll(chosenSettings());
        settings.putAll(rackFileSettings());
        if (sourceSettings.isUnreported("disk_failure_policy")) {
            SHIPPED_SETTINGS.forEach(settings::putIfAbsent);
        }
        if (sourceSettings.isUnreported("commitlog_sync") && !settings.containsKey("commitlog_sync")) {
            // Cassandra does not start without this setting. These are the values in its own template.
            settings.put("commitlog_sync", "periodic");
            settings.putIfAbsent("commitlog_sync_period_in_ms", "10000");
        }
        return settings;
    }

    /** Returns the effective settings that a new node is expected to report. */
    EffectiveSettings expectedSettings() {
        return sourceSettings.withOverrides(plannedSettings()).withOverrides(chosenSettings());
    }

    /**
     * Returns the settings that Convoy always specifies for the new nodes instead of letting them be inherited: the
     * snitch and {@code num_tokens}. Pods that replace machines get only the snitch, because their template may choose the
     * tokens. The map is empty if the old nodes are pods too, or the ring was not observed.
     */
    public Map<String, String> plannedSettings() {
        if (migration.isOperatorManaged()) {
            return migration.cluster().movesFromMachinesToKubernetes()
                    ? Map.of(SettingKeys.SNITCH, GOSSIPING_SNITCH)
                    : Map.of();
        }
        return migration
                .observedTopology()
                .map(topology -> Map.of(
                        SettingKeys.SNITCH,
                        chooseSnitch(topology),
                        SettingKeys.TOKENS,
                        String.valueOf(tokensPerNode())))
                .orElse(Map.of());
    }

    /** Returns the inventory's {@code target.settings} for {@code cassandra.yaml}, with canonical keys. */
    public Map<String, String> chosenSettings() {
        Map<String, String> settings = new TreeMap<>();
        Provisioning.of(migration.cluster())
                .settings()
                .forEach((key, value) -> settings.put(SettingKeys.canonicalName(key), value));
        settings.keySet().removeAll(rackFileSettings().keySet());
        return settings;
    }

    /** Returns the entries of {@code target.settings} that are meant for the rack file, with their prefix. */
    Map<String, String> rackFileSettings() {
        Map<String, String> settings =
                new TreeMap<>(Provisioning.of(migration.cluster()).settings());
        settings.keySet().removeIf(key -> !key.startsWith(Provisioning.RACK_FILE_PREFIX));
        return settings;
    }

    /**
     * Returns the snitch for the new nodes. A cloud snitch is replaced with {@code GossipingPropertyFileSnitch},
     * because it works only in its own cloud and ignores the datacenter and rack names in the inventory.
     */
    private String chooseSnitch(Topology topology) {
        return CLOUD_SNITCHES.containsKey(topology.snitch())
                ? GOSSIPING_SNITCH
                : sourceSettings.find(SettingKeys.SNITCH).orElse(topology.snitch());
    }

    /**
     * Returns the {@code initial_token} setting of each new node, by node name. The map is empty if the ring was not
     * observed.
     */
    public Map<String, Map<String, String>> settingsByNode() {
        Map<String, Map<String, String>> settings = new TreeMap<>();
        migration.observedTopology().ifPresent(topology -> tokenLayout()
                .assignTokens(
                        tokensPerNode(),
                        topology.clusterName() + "/" + migration.targetName(),
                        topology.configuration().tokens())
                .forEach((node, tokens) -> settings.put(
                        node,
                        Map.of(
                                "initial_token",
                                tokens.stream().map(String::valueOf).collect(Collectors.joining(","))))));
        return settings;
    }

    TokenLayout tokenLayout() {
        return TokenLayout.of(
                migration.targetNodes().stream().collect(Collectors.toMap(PlannedNode::name, PlannedNode::rack)),
                replicationFactor());
    }

    /**
     * Returns the replication factor for which the tokens are balanced: the highest of any user keyspace in the new
     * datacenter.
     */
    public int replicationFactor() {
        return migration.keyspaces().stream()
                .filter(keyspace -> !keyspace.isSystem())
                .mapToInt(keyspace -> keyspace.expandedReplication().replicasIn(migration.targetName()))
                .filter(replicas -> replicas > 0)
                .max()
                .orElse(Math.min(3, migration.target().nodeCount()));
    }

    /** Returns the Cassandra version of the new nodes. */
    public String version() {
        return Provisioning.of(migration.cluster()).version().orElseGet(this::sourceVersion);
    }

    /**
     * Returns the Cassandra version of the source nodes, or the inventory's version if the ring was not observed or
     * runs several versions.
     */
    public String sourceVersion() {
        List<String> versions = migration.membersIn(migration.source()).stream()
                .map(RingMember::version)
                .distinct()
                .toList();
        return versions.size() == 1 ? versions.get(0) : migration.cluster().version();
    }

    /** Returns the CQL port of the source nodes, if it was read. */
    public Optional<Integer> sourcePort() {
        return sourceSettings.find(SettingKeys.NATIVE_PORT).flatMap(value -> parsePositiveInt(value, 0xFFFF));
    }

    /** Returns the CQL port of the new nodes, if it is known. */
    public Optional<Integer> targetPort() {
        return expectedSettings().find(SettingKeys.NATIVE_PORT).flatMap(value -> parsePositiveInt(value, 0xFFFF));
    }

    /** Chooses the seeds of the new nodes among the old nodes that are up. {@link CassandraSeeds} has the reason. */
    private List<String> chooseSeeds() {
        boolean isLivenessKnown = migration
                .observedTopology()
                .filter(topology -> !RingChecks.isJmxUnreachableOnAllNodes(migration, topology))
                .isPresent();
        Set<Optional<String>> downAddresses = migration.membersIn(migration.source()).stream()
                .filter(member -> isLivenessKnown && !member.isUp())
                .map(member -> Optional.of(member.address()))
                .collect(Collectors.toSet());
        return chooseSeedsAmong(migration.sourceNodes().stream()
                .filter(node -> !downAddresses.contains(node.address()))
                .toList());
    }

    /** Chooses seed addresses, preferring nodes in different racks so that a seed survives the loss of one rack. */
    private static List<String> chooseSeedsAmong(List<PlannedNode> nodes) {
        Set<String> seenRacks = new HashSet<>();
        List<String> firstOfEachRack = new ArrayList<>();
        List<String> remainingAddresses = new ArrayList<>();
        for (PlannedNode node : nodes) {
            node.address().ifPresent(address -> (seenRacks.add(node.rack()) ? firstOfEachRack : remainingAddresses)
                    .add(address));
        }
        return Stream.concat(firstOfEachRack.stream(), remainingAddresses.stream())
                .limit(MAX_SEEDS)
                .toList();
    }

    public int tokensPerNode() {
        return Optional.ofNullable(chosenSettings().get(SettingKeys.TOKENS))
                .flatMap(value -> parsePositiveInt(value, MAX_NUM_TOKENS))
                .orElseGet(this::sourceTokensPerNode);
    }

    /**
     * Returns the most common token count among the source nodes, the smaller one in a tie, or Cassandra's default if
     * none is known.
     */
    private int sourceTokensPerNode() {
        Map<Integer, Long> nodesByTokens = migration.membersIn(migration.source()).stream()
                .filter(member -> member.tokens() > 0)
                .collect(Collectors.groupingBy(RingMember::tokens, TreeMap::new, Collectors.counting()));
        return nodesByTokens.entrySet().stream()
                .max(Map.Entry.<Integer, Long>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
                .map(Map.Entry::getKey)
                .orElse(DEFAULT_NUM_TOKENS);
    }

    /** Parses a whole number from 1 to {@code max}, and returns empty for any other text. */
    static Optional<Integer> parsePositiveInt(String text, int max) {
        return Optional.of(text)
                .filter(digits -> digits.matches("[1-9]\\d{0,8}"))
                .map(Integer::valueOf)
                .filter(number -> number <= max);
    }
}
