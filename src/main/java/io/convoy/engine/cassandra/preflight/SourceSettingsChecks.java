package io.convoy.engine.cassandra.preflight;

import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.engine.cassandra.settings.SettingKeys;
import io.convoy.migration.plan.model.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the settings of the source nodes are readable and uniform enough to be copied to the new nodes. The
 * source nodes are those of the datacenter that is being replaced.
 */
final class SourceSettingsChecks {

    static final List<PreflightCheck> ALL =
            List.of(SourceSettingsChecks::checkSettingsReadable, SourceSettingsChecks::checkSettingsUniform);

    private SourceSettingsChecks() {}

    private static Stream<Finding> checkSettingsReadable(DatacenterMigration migration, Topology topology) {
        Map<String, String> failures = topology.configuration().cqlFailures();
        boolean noneRead = !migration.sourceSettings().isKnown();
        return migration.membersIn(migration.source()).stream()
                .filter(member -> failures.containsKey(member.address()) && (member.isUp() || noneRead))
                .map(
                        member -> new Finding(
                                noneRead ? Finding.Severity.BLOCKER : Finding.Severity.WARNING,
                                RingChecks.formatNodeSubject(member),
                                "Its settings were not checked: " + failures.get(member.address()) + ".",
                                "Convoy needs CQL on every node, and the right to read system_views. Correct that, then plan again."));
    }

    /**
     * Reports each critical setting (one that affects access, requests or data placement) on which the source nodes
     * disagree. It skips {@code num_tokens} and the settings that the operator has chosen in the inventory's {@code
     * target.settings}.
     */
    private static Stream<Finding> checkSettingsUniform(DatacenterMigration migration, Topology topology) {
        EffectiveSettings commonSettings = migration.sourceSettings();
        Map<String, String> chosenSettings = new TargetSettings(migration).chosenSettings();
        return commonSettings.values().entrySet().stream()
                .filter(setting -> SettingKeys.isCritical(setting.getKey())
                        && !setting.getKey().equals(SettingKeys.TOKENS))
                .filter(setting -> !chosenSettings.containsKey(setting.getKey()))
                .flatMap(setting ->
                        checkSettingUniform(migration, topology, setting.getKey(), setting.getValue()).stream());
    }

    private static Optional<Finding> checkSettingUniform(
            DatacenterMigration migration, Topology topology, String key, String commonValue) {
        List<String> deviations = new ArrayList<>();
        for (RingMember member : migration.membersIn(migration.source())) {
            EffectiveSettings nodeSettings = topology.configuration().settings().get(member.address());
            if (nodeSettings != null && !nodeSettings.hasValue(key, commonValue)) {
                deviations.add(
                        member.address() + " has " + nodeSettings.find(key).orElse("no value"));
            }
        }
        if (deviations.isEmpty()) {
            return Optional.empty();
        }
        // If the old nodes disagree on a setting, the new nodes normally get the majority's value. That is too risky
        // for authentication, authorization and the snitch, so these block the plan.
        boolean isBlocker =
                key.endsWith("authenticator") || key.endsWith("authorizer") || key.equals(SettingKeys.SNITCH);
        return Optional.of(
                new Finding(
                        isBlocker ? Finding.Severity.BLOCKER : Finding.Severity.WARNING,
                        "setting " + key,
                        "The nodes of " + migration.source() + " disagree: " + String.join(", ", deviations)
                                + ", the others " + commonValue + (isBlocker ? "." : ", which the new nodes get."),
                        "Choose the new nodes' value in target.settings, then plan again. Changing it on old nodes can break their clients."));
    }
}
