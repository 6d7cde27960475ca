package io.convoy.engine.cassandra.preflight;

import io.convoy.engine.cassandra.model.CassandraVersion;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.engine.cassandra.settings.SettingKeys;
import io.convoy.engine.cassandra.settings.SettingValues;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.model.Finding;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that nodes with the inventory's {@code target.version} and {@code target.settings} can start, join the ring
 * and be reached.
 *
 * <p>The <em>source</em> settings are those of the datacenter that is being replaced. The <em>chosen</em> settings are
 * the operator's {@code target.settings}, and the <em>expected</em> settings are what a new node will report once these
 * are applied. An <em>order</em> is Convoy's request to provision a node. An <em>operator-managed</em> cluster is run
 * by k8ssandra-operator.
 */
final class TargetConfigurationChecks {

    static final List<PreflightCheck> ALL = List.of(
            (migration, topology) -> checkTargetVersion(migration),
            (migration, topology) -> checkRunningVersions(migration),
            (migration, topology) -> checkChosenSettings(migration),
            (migration, topology) -> AddressChecks.checkRackFileSettings(migration),
            AddressChecks::checkTranslatedSource,
            (migration, topology) -> checkSettingCombinations(migration),
            (migration, topology) -> warnOfCriticalOverrides(migration));

    private static final String VERSION = "target.version";
    private static final String SETTINGS = "target.settings";
    private static final String CLIENT_TLS = "client_encryption_options.";
    private static final String INTERNODE_TLS = "server_encryption_options.internode_encryption";
    private static final Pattern PATCH_VERSION_PATTERN = Pattern.compile("\\d+\\.\\d+\\.(\\d{1,6}).*");

    /** The settings that must be the same as on the source nodes, each with the reason. */
    private static final Map<String, String> IMMUTABLE_SETTINGS = Map.of(
            "cluster_name", "A node with another cluster name cannot join the ring.",
            "partitioner", "A node with another partitioner cannot join the ring.",
            "storage_port",
                    "The rebuild names its sources by address, and a new node would look for them on its own port.",
            "storage_compatibility_mode",
                    "Cassandra changes this mode in steps, by rolling restarts of the whole cluster.");

    /**
     * The authorizer settings, each with the value that turns it off. Cassandra refuses to start if an authorizer is on
     * while authentication is off.
     */
    private static final Map<String, String> AUTHORIZER_OFF_VALUES = new TreeMap<>(Map.of(
            "authorizer", "AllowAllAuthorizer",
            "network_authorizer", "AllowAllNetworkAuthorizer",
            "cidr_authorizer", "AllowAllCIDRAuthorizer"));

    private TargetConfigurationChecks() {}

    private static Stream<Finding> checkTargetVersion(DatacenterMigration migration) {
        TargetSettings target = new TargetSettings(migration);
        String sourceVersion = target.sourceVersion();
        String targetVersion = target.version();
        if (targetVersion.equals(sourceVersion)) {
            return Stream.empty();
        }
        String remedy =
                "Choose " + sourceVersion + " or a later patch release of it, and upgrade before or after the move.";
        if (migration.cluster().movesWithinKubernetes()) {
            return Stream.of(PreflightCheck.blocker(
                    VERSION,
                    "The new K8ssandraCluster is a copy of the old one and keeps its version, " + sourceVersion + ".",
                    "Remove target.version, and upgrade before or after the move."));
        }
        if (!CassandraVersion.parse(targetVersion).equals(CassandraVersion.parse(sourceVersion))) {
            return Stream.of(PreflightCheck.blocker(
                    VERSION,
                    "Cassandra does not support streaming, repairs or schema changes between " + sourceVersion + " and "
                            + targetVersion + ".",
                    remedy));
        }
        return parsePatchNumber(targetVersion) < parsePatchNumber(sourceVersion)
                ? Stream.of(PreflightCheck.blocker(
                        VERSION,
                        targetVersion + " is not a release from " + sourceVersion
                                + " on: it may not know the source's settings and file formats.",
                        remedy))
                : Stream.empty();
    }

    /**
     * Warns of new nodes that do not run the Cassandra version that the inventory requests for them. If their version
     * also differs from that of the old nodes, {@link SoftwareChecks} blocks the plan.
     */
    private static Stream<Finding> checkRunningVersions(DatacenterMigration migration) {
        return Provisioning.of(migration.cluster()).version().stream()
                .flatMap(targetVersion -> migration.membersIn(migration.targetName()).stream()
                        .filter(member -> !member.version().equals(targetVersion))
                        .map(member -> PreflightCheck.warning(
                                RingChecks.formatNodeSubject(member),
                                "It runs " + member.version() + ", but was ordered with " + targetVersion + ".",
                                "Upgrade it now or after the move.")));
    }

    private static int parsePatchNumber(String version) {
        Matcher matcher = PATCH_VERSION_PATTERN.matcher(version);
        return matcher.matches() ? Integer.parseInt(matcher.group(1)) : -1;
    }

    private static Stream<Finding> checkChosenSettings(DatacenterMigration migration) {
        EffectiveSettings source = migration.sourceSettings();
        return new TargetSettings(migration)
                .chosenSettings().entrySet().stream()
                        .flatMap(choice -> findSettingProblem(migration, source, choice.getKey(), choice.getValue())
                                .map(reason -> PreflightCheck.blocker(
                                        SETTINGS + "." + choice.getKey(),
                                        reason,
                                        "Correct it in the inventory, or remove it."))
                                .stream());
    }

    private static Optional<String> findSettingProblem(
            DatacenterMigration migration, EffectiveSettings source, String key, String value) {
        if (IMMUTABLE_SETTINGS.containsKey(key)) {
            return Optional.ofNullable(IMMUTABLE_SETTINGS.get(key))
                    .filter(reason -> !source.hasValue(key, value) && !source.isUnreported(key));
        }
        return switch (key) {
            case "seeds" -> Optional.empty();
            case "auto_bootstrap" ->
                Optional.of(
                                "The new nodes must join without streaming: Convoy copies the data later, from replicas that it chooses.")
                        .filter(reason -> !value.equalsIgnoreCase("false"));
            case "initial_token" ->
                Optional.of("All new nodes would get the same tokens. Convoy computes each node's own.");
            case SettingKeys.TOKENS -> findRangeProblem(value, TargetSettings.MAX_NUM_TOKENS);
            case SettingKeys.NATIVE_PORT -> findRangeProblem(value, 0xFFFF);
            case SettingKeys.SNITCH ->
                SnitchChecks.findTargetSnitchProblem(migration, SettingValues.shortClassName(value));
            default ->
                findUnknownKeyProblem(migration, source, key, value).or(() -> findValueTypeProblem(source, key, value));
        };
    }

    private static Optional<String> findRangeProblem(String value, int limit) {
        return TargetSettings.parsePositiveInt(value, limit).isPresent()
                ? Optional.empty()
                : Optional.of("It must be a whole number from 1 to " + limit + ", not " + value + ".");
    }

    private static Optional<String> findUnknownKeyProblem(
            DatacenterMigration migration, EffectiveSettings source, String key, String value) {
        CassandraVersion version = CassandraVersion.parse(new TargetSettings(migration).sourceVersion());
        if (source.isUnreported(key) && SettingValues.hasUnit(value)) {
            return Optional.of(
                    "Before Cassandra 4.1, the unit is part of the name, as in write_request_timeout_in_ms: 2000.");
        }
        if (source.isUnreported(key) && (key.contains(".") || !version.has(NodeFeature.ALL_SETTINGS))) {
            return Optional.empty();
        }
        if (SettingKeys.isFormerName(key) && !source.usesFormerNames()) {
            return Optional.of(
                    "This is the name from before 4.1. The order uses the current names, and Cassandra does not"
                            + " start with both.");
        }
        return !source.isKnown() || source.acceptsKey(key)
                ? Optional.empty()
                : Optional.of(
                        "The old nodes have no setting of this name that takes a single value or a list, and Cassandra"
                                + " does not start with an unknown key. Nested settings are written as mappings.");
    }

    private static Optional<String> findValueTypeProblem(EffectiveSettings source, String key, String value) {
        return source.find(key)
                .filter(sourceValue -> !value.contains("${") && !SettingValues.isSameKind(key, sourceValue, value))
                .map(sourceValue -> SettingValues.describeKind(key, sourceValue))
                .filter(kind -> !kind.isEmpty())
                .map(kind -> "It must be " + kind + ", not " + value + ".");
    }

    private static Stream<Finding> checkSettingCombinations(DatacenterMigration migration) {
        TargetSettings target = new TargetSettings(migration);
        EffectiveSettings source = migration.sourceSettings();
        if (target.chosenSettings().isEmpty() || !source.isKnown()) {
            return Stream.empty();
        }
        EffectiveSettings expected = target.expectedSettings();
        return Stream.of(
                        checkAuthentication(source, expected),
                        checkClientEncryption(migration, source, expected),
                        checkInternodeEncryption(source, expected),
                        checkCommitLogSegmentSize(expected))
                .flatMap(Optional::stream);
    }

    private static Optional<Finding> checkAuthentication(EffectiveSettings source, EffectiveSettings expected) {
        String subject = SETTINGS + "." + SettingKeys.AUTHENTICATOR;
        if (expected.requiresLogin()) {
            return source.requiresLogin()
                    ? Optional.empty()
                    : Optional.of(PreflightCheck.blocker(
                            subject,
                            "The old nodes have no authentication, so no role can be created there, and neither Convoy nor"
                                    + " the clients could log in to the new nodes.",
                            "Turn authentication on before or after the move."));
        }
        List<String> conflicts = AUTHORIZER_OFF_VALUES.entrySet().stream()
                .filter(authorizer -> expected.find(authorizer.getKey()).isPresent()
                        && !expected.hasValue(authorizer.getKey(), authorizer.getValue()))
                .map(authorizer -> authorizer.getKey() + ": " + authorizer.getValue())
                .toList();
        return conflicts.isEmpty()
                ? Optional.empty()
                : Optional.of(PreflightCheck.blocker(
                        subject,
                        "Cassandra does not start with an authorizer but without authentication.",
                        "Keep authentication on, or also choose " + String.join(" and ", conflicts) + "."));
    }

    private static Optional<Finding> checkClientEncryption(
            DatacenterMigration migration, EffectiveSettings source, EffectiveSettings expected) {
        boolean enabled = expected.hasValue(CLIENT_TLS + "enabled", "true");
        boolean convoyUsesTls = migration
                .cluster()
                .access()
                .flatMap(access -> access.route().tls())
                .isPresent();
        if (enabled == convoyUsesTls
                || expected.hasValue(CLIENT_TLS + "optional", "true")
                || expected.values().equals(source.values())) {
            return Optional.empty();
        }
        return Optional.of(PreflightCheck.blocker(
                SETTINGS + "." + CLIENT_TLS + "enabled",
                "Convoy connects to all nodes " + (convoyUsesTls ? "with" : "without")
                        + " TLS, which the new nodes would refuse.",
                "Also choose " + CLIENT_TLS
                        + "optional: true for the time of the move, or change encryption before or after it."));
    }

    private static Optional<Finding> checkInternodeEncryption(EffectiveSettings source, EffectiveSettings expected) {
        return source.isUnreported(INTERNODE_TLS)
                        || expected.find(INTERNODE_TLS).equals(source.find(INTERNODE_TLS))
                ? Optional.empty()
                : Optional.of(PreflightCheck.blocker(
                        SETTINGS + "." + INTERNODE_TLS,
                        "Old and new nodes must agree on encryption, or they cannot connect to each other.",
                        "Change it on all nodes, before or after the move."));
    }

    private static Optional<Finding> checkCommitLogSegmentSize(EffectiveSettings expected) {
        Optional<BigDecimal> segmentBytes =
                expected.find("commitlog_segment_size").flatMap(SettingValues::parseBytes);
        return expected.find("max_mutation_size")
                .filter(maxMutationSize -> SettingValues.parseBytes(maxMutationSize)
                        .flatMap(bytes -> segmentBytes.filter(size -> size.compareTo(bytes.add(bytes)) < 0))
                        .isPresent())
                .map(maxMutationSize -> PreflightCheck.blocker(
                        SETTINGS + ".commitlog_segment_size",
                        "Cassandra does not start unless a segment holds twice max_mutation_size, which is "
                                + maxMutationSize + ".",
                        "Choose a larger segment or a smaller max_mutation_size."));
    }

    /**
     * Warns of each critical setting (one that affects access, requests or data placement) that {@code target.settings}
     * makes differ from the old nodes. The run would normally stop on such a difference but accepts one from the
     * inventory, so the plan's reviewer must see it.
     */
    private static Stream<Finding> warnOfCriticalOverrides(DatacenterMigration migration) {
        EffectiveSettings source = migration.sourceSettings();
        Map<String, String> chosenSettings = new TargetSettings(migration).chosenSettings();
        Stream<Finding> differences = chosenSettings.entrySet().stream()
                .filter(choice -> SettingKeys.isCritical(choice.getKey())
                        && !choice.getKey().equals(SettingKeys.TOKENS))
                .filter(choice -> !source.isUnreported(choice.getKey()))
                .filter(choice -> source.isKnown() && !source.hasValue(choice.getKey(), choice.getValue()))
                .filter(choice -> findSettingProblem(migration, source, choice.getKey(), choice.getValue())
                        .isEmpty())
                .map(choice -> PreflightCheck.warning(
                        SETTINGS + "." + choice.getKey(),
                        "The new nodes get " + choice.getValue() + ", the old ones have "
                                + source.find(choice.getKey()).orElse("no value")
                                + ". This setting decides who has access, which requests succeed or where data is kept.",
                        "Make sure that the clients and the data allow it, then approve the plan."));
        return migration.cluster().movesWithinKubernetes() && !chosenSettings.isEmpty()
                ? Stream.concat(
                        differences,
                        Stream.of(PreflightCheck.warning(
                                SETTINGS,
                                "Convoy does not write these into the K8ssandraCluster. It only expects them on the new nodes.",
                                "Set them in the new cluster's cassandraYaml as well.")))
                : differences;
    }
}
