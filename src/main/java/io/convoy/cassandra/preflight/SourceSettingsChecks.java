package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.ring.Topology;
import io.convoy.cassandra.settings.EffectiveSettings;
import io.convoy.cassandra.settings.SettingKeys;
import io.convoy.plan.model.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the settings of the source nodes are readable and uniform enough to be copied to the new nodes. */
final class SourceSettingsChecks {

    static final List<PreflightCheck> ALL =
            List.of(SourceSettingsChecks::unreadable, SourceSettingsChecks::disagreements);

    private SourceSettingsChecks() {}

    private static Stream<Finding> unreadable(DatacenterMigration move, Topology topology) {
        Map<String, String> failures = topology.configuration().cqlFailures();
        boolean noneRead = !move.sourceSettings().isKnown();
        return move.members(move.source()).stream()
                .filter(member -> failures.containsKey(member.address()) && (member.up() || noneRead))
                .map(
                        member -> new Finding(
                                noneRead ? Finding.Severity.BLOCKER : Finding.Severity.WARNING,
                                RingChecks.node(member),
                                "Its settings were not checked: " + failures.get(member.address()) + ".",
                                "Convoy needs CQL on every node, and the right to read system_views. Correct that, then plan again."));
    }

    private static Stream<Finding> disagreements(DatacenterMigration move, Topology topology) {
        EffectiveSettings common = move.sourceSettings();
        Map<String, String> chosen = new TargetSettings(move).chosen();
        return common.values().entrySet().stream()
                .filter(setting -> SettingKeys.isCritical(setting.getKey())
                        && !setting.getKey().equals(SettingKeys.TOKENS))
                .filter(setting -> !chosen.containsKey(setting.getKey()))
                .flatMap(setting -> disagreement(move, topology, setting.getKey(), setting.getValue()).stream());
    }

    private static Optional<Finding> disagreement(
            DatacenterMigration move, Topology topology, String key, String common) {
        List<String> others = new ArrayList<>();
        for (Member member : move.members(move.source())) {
            EffectiveSettings own = topology.configuration().settings().get(member.address());
            if (own != null && !own.has(key, common)) {
                others.add(member.address() + " has " + own.find(key).orElse("no value"));
            }
        }
        if (others.isEmpty()) {
            return Optional.empty();
        }
        // The majority value is not safe enough for settings that control access or the placement of nodes.
        boolean blocks = key.endsWith("authenticator") || key.endsWith("authorizer") || key.equals(SettingKeys.SNITCH);
        return Optional.of(new Finding(
                blocks ? Finding.Severity.BLOCKER : Finding.Severity.WARNING,
                "setting " + key,
                "The nodes of " + move.source() + " disagree: " + String.join(", ", others) + ", the others " + common
                        + (blocks ? "." : ", which the new nodes get."),
                "Make the old nodes agree, or choose the value in target.settings; then plan again."));
    }
}
