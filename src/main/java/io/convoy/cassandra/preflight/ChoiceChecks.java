package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.CassandraVersion;
import io.convoy.cassandra.settings.EffectiveSettings;
import io.convoy.cassandra.settings.SettingKeys;
import io.convoy.cassandra.settings.SettingValues;
import io.convoy.inventory.model.Provisioning;
import io.convoy.plan.model.Finding;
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
 */
final class ChoiceChecks {

    static final List<PreflightCheck> ALL = List.of(
            (move, topology) -> version(move),
            (move, topology) -> runningVersions(move),
            (move, topology) -> keys(move),
            (move, topology) -> combinations(move),
            (move, topology) -> deliberateDifferences(move));

    private static final String VERSION = "target.version";
    private static final String SETTINGS = "target.settings";
    private static final String CLIENT_TLS = "client_encryption_options.";
    private static final String INTERNODE_TLS = "server_encryption_options.internode_encryption";
    private static final Pattern PATCH = Pattern.compile("\\d+\\.\\d+\\.(\\d{1,6}).*");

    /** The settings that must be the same as on the source nodes, each with the reason. */
    private static final Map<String, String> FIXED = Map.of(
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
    private static final Map<String, String> NEED_A_LOGIN = new TreeMap<>(Map.of(
            "authorizer", "AllowAllAuthorizer",
            "network_authorizer", "AllowAllNetworkAuthorizer",
            "cidr_authorizer", "AllowAllCIDRAuthorizer"));

    private ChoiceChecks() {}

    private static Stream<Finding> version(DatacenterMigration move) {
        TargetSettings target = new TargetSettings(move);
        String old = target.sourceVersion();
        String chosen = target.version();
        if (chosen.equals(old)) {
            return Stream.empty();
        }
        String remedy = "Choose " + old + " or a later patch release of it, and upgrade before or after the move.";
        if (move.isOperated()) {
            return Stream.of(PreflightCheck.blocker(
                    VERSION,
                    "The new K8ssandraCluster is a copy of the old one and keeps its version, " + old + ".",
                    "Remove target.version, and upgrade before or after the move."));
        }
        if (!CassandraVersion.parse(chosen).equals(CassandraVersion.parse(old))) {
            return Stream.of(PreflightCheck.blocker(
                    VERSION,
                    "Cassandra does not support streaming, repairs or schema changes between " + old + " and " + chosen
                            + ".",
                    remedy));
        }
        return patch(chosen) < patch(old)
                ? Stream.of(PreflightCheck.blocker(
                        VERSION,
                        chosen + " is not a release from " + old
                                + " on: it may not know the source's settings and file formats.",
                        remedy))
                : Stream.empty();
    }

    /**
     * Warns of new nodes that do not run the ordered version. A version that is neither the source's nor the ordered
     * one is reported as a blocker by {@link SoftwareChecks}.
     */
    private static Stream<Finding> runningVersions(DatacenterMigration move) {
        return Provisioning.of(move.cluster()).version().stream()
                .flatMap(chosen -> move.members(move.targetName()).stream()
                        .filter(member -> !member.version().equals(chosen))
                        .map(member -> PreflightCheck.warning(
                                RingChecks.node(member),
                                "It runs " + member.version() + ", but was ordered with " + chosen + ".",
                                "Upgrade it now or after the move.")));
    }

    private static int patch(String version) {
        Matcher patch = PATCH.matcher(version);
        return patch.matches() ? Integer.parseInt(patch.group(1)) : -1;
    }

    private static Stream<Finding> keys(DatacenterMigration move) {
        EffectiveSettings source = move.sourceSettings();
        return new TargetSettings(move)
                .chosen().entrySet().stream()
                        .flatMap(choice -> objection(move, source, choice.getKey(), choice.getValue())
                                .map(why -> PreflightCheck.blocker(
                                        SETTINGS + "." + choice.getKey(),
                                        why,
                                        "Correct it in the inventory, or remove it."))
                                .stream());
    }

    private static Optional<String> objection(
            DatacenterMigration move, EffectiveSettings source, String key, String value) {
        if (FIXED.containsKey(key)) {
            return Optional.ofNullable(FIXED.get(key)).filter(why -> !source.has(key, value));
        }
        return switch (key) {
            case "seeds" -> Optional.empty();
            case "auto_bootstrap" ->
                Optional.of(
                                "The new nodes must join without streaming: Convoy copies the data later, from replicas that it chooses.")
                        .filter(why -> !value.equalsIgnoreCase("false"));
            case "initial_token" ->
                Optional.of("All new nodes would get the same tokens. Convoy computes each node's own.");
            case SettingKeys.TOKENS -> outsideRange(value, TargetSettings.MOST_TOKENS);
            case SettingKeys.NATIVE_PORT -> outsideRange(value, 0xFFFF);
            case SettingKeys.SNITCH -> SnitchChecks.objectionToChoice(move, SettingValues.shortClassName(value));
            default -> unknown(source, key).or(() -> wrongKind(source, key, value));
        };
    }

    private static Optional<String> outsideRange(String value, int limit) {
        return TargetSettings.number(value, limit).isPresent()
                ? Optional.empty()
                : Optional.of("It must be a whole number from 1 to " + limit + ", not " + value + ".");
    }

    private static Optional<String> unknown(EffectiveSettings source, String key) {
        if (SettingKeys.isFormerName(key)) {
            return Optional.of(
                    "This is the name from before 4.1. The order uses the current names, and Cassandra does not"
                            + " start with both.");
        }
        return !source.isKnown() || source.accepts(key)
                ? Optional.empty()
                : Optional.of(
                        "The old nodes have no setting of this name that takes a single value or a list, and Cassandra"
                                + " does not start with an unknown key. Nested settings are written as mappings.");
    }

    private static Optional<String> wrongKind(EffectiveSettings source, String key, String value) {
        return source.find(key)
                .filter(old -> !value.contains("${") && !SettingValues.isSameKind(key, old, value))
                .map(old -> SettingValues.kind(key, old))
                .filter(kind -> !kind.isEmpty())
                .map(kind -> "It must be " + kind + ", not " + value + ".");
    }

    private static Stream<Finding> combinations(DatacenterMigration move) {
        TargetSettings target = new TargetSettings(move);
        EffectiveSettings source = move.sourceSettings();
        if (target.chosen().isEmpty() || !source.isKnown()) {
            return Stream.empty();
        }
        EffectiveSettings expected = target.expected();
        return Stream.of(
                        authentication(source, expected),
                        clientEncryption(move, source, expected),
                        internodeEncryption(source, expected),
                        commitLog(expected))
                .flatMap(Optional::stream);
    }

    private static Optional<Finding> authentication(EffectiveSettings source, EffectiveSettings expected) {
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
        List<String> conflicts = NEED_A_LOGIN.entrySet().stream()
                .filter(off -> expected.find(off.getKey()).isPresent() && !expected.has(off.getKey(), off.getValue()))
                .map(off -> off.getKey() + ": " + off.getValue())
                .toList();
        return conflicts.isEmpty()
                ? Optional.empty()
                : Optional.of(PreflightCheck.blocker(
                        subject,
                        "Cassandra does not start with an authorizer but without authentication.",
                        "Keep authentication on, or also choose " + String.join(" and ", conflicts) + "."));
    }

    private static Optional<Finding> clientEncryption(
            DatacenterMigration move, EffectiveSettings source, EffectiveSettings expected) {
        boolean enabled = expected.has(CLIENT_TLS + "enabled", "true");
        boolean convoyEncrypts =
                move.cluster().access().flatMap(access -> access.route().tls()).isPresent();
        if (enabled == convoyEncrypts
                || expected.has(CLIENT_TLS + "optional", "true")
                || expected.values().equals(source.values())) {
            return Optional.empty();
        }
        return Optional.of(PreflightCheck.blocker(
                SETTINGS + "." + CLIENT_TLS + "enabled",
                "Convoy connects to all nodes " + (convoyEncrypts ? "with" : "without")
                        + " TLS, which the new nodes would refuse.",
                "Also choose " + CLIENT_TLS
                        + "optional: true for the time of the move, or change encryption before or after it."));
    }

    private static Optional<Finding> internodeEncryption(EffectiveSettings source, EffectiveSettings expected) {
        return expected.find(INTERNODE_TLS).equals(source.find(INTERNODE_TLS))
                ? Optional.empty()
                : Optional.of(PreflightCheck.blocker(
                        SETTINGS + "." + INTERNODE_TLS,
                        "Old and new nodes must agree on encryption, or they cannot connect to each other.",
                        "Change it on all nodes, before or after the move."));
    }

    private static Optional<Finding> commitLog(EffectiveSettings expected) {
        Optional<BigDecimal> segment = expected.find("commitlog_segment_size").flatMap(SettingValues::bytes);
        return expected.find("max_mutation_size")
                .filter(mutation -> SettingValues.bytes(mutation)
                        .flatMap(bytes -> segment.filter(size -> size.compareTo(bytes.add(bytes)) < 0))
                        .isPresent())
                .map(mutation -> PreflightCheck.blocker(
                        SETTINGS + ".commitlog_segment_size",
                        "Cassandra does not start unless a segment holds twice max_mutation_size, which is " + mutation
                                + ".",
                        "Choose a larger segment or a smaller max_mutation_size."));
    }

    /**
     * Warns of each critical setting that the inventory deliberately changes. Choosing a value disables the check that
     * would otherwise stop the run, so the reviewer must see it.
     */
    private static Stream<Finding> deliberateDifferences(DatacenterMigration move) {
        EffectiveSettings source = move.sourceSettings();
        Map<String, String> chosen = new TargetSettings(move).chosen();
        Stream<Finding> differences = chosen.entrySet().stream()
                .filter(choice -> SettingKeys.isCritical(choice.getKey())
                        && !choice.getKey().equals(SettingKeys.TOKENS))
                .filter(choice -> source.isKnown() && !source.has(choice.getKey(), choice.getValue()))
                .filter(choice -> objection(move, source, choice.getKey(), choice.getValue())
                        .isEmpty())
                .map(choice -> PreflightCheck.warning(
                        SETTINGS + "." + choice.getKey(),
                        "The new nodes get " + choice.getValue() + ", the old ones have "
                                + source.find(choice.getKey()).orElse("no value")
                                + ". This setting decides who has access, which requests succeed or where data is kept.",
                        "Make sure that the clients and the data allow it, then approve the plan."));
        return move.isOperated() && !chosen.isEmpty()
                ? Stream.concat(
                        differences,
                        Stream.of(PreflightCheck.warning(
                                SETTINGS,
                                "Convoy does not write these into the K8ssandraCluster. It only expects them on the new nodes.",
                                "Set them in the new cluster's cassandraYaml as well.")))
                : differences;
    }
}
