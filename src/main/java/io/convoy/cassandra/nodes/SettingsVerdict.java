package io.convoy.cassandra.nodes;

import io.convoy.cassandra.settings.EffectiveSettings;
import io.convoy.cassandra.settings.SettingKeys;
import io.convoy.execution.run.Outcome;
import io.convoy.plan.model.CassandraStep.VerifySettings;
import io.convoy.provision.SettingsComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides which settings of new nodes are compared and which differences stop the run. It does no I/O. */
final class SettingsVerdict {

    private final VerifySettings step;
    private final EffectiveSettings expected;
    private final SettingsComparison comparison = new SettingsComparison();
    private final List<String> secured = new ArrayList<>();
    private final List<String> open = new ArrayList<>();
    private boolean hasWrongTokens;

    SettingsVerdict(VerifySettings step, EffectiveSettings source) {
        this.step = step;
        this.expected = source.with(step.planned()).with(step.chosen());
        step.chosen().forEach(comparison::recordDeliberateChange);
    }

    /**
     * Adds a node to the check. The settings are empty if the node requires a login but has no roles to verify one yet.
     */
    void add(String node, Optional<EffectiveSettings> settings) {
        settings.ifPresentOrElse(actual -> compare(node, actual), () -> addSecured(node));
    }

    private void addSecured(String node) {
        if (expected.requiresLogin()) {
            secured.add(node);
            comparison.recordNotChecked(node, "all other settings, which a later step reads when the node admits logins");
        } else {
            comparison.compareSetting(
                    node,
                    SettingKeys.AUTHENTICATOR,
                    expected.find(SettingKeys.AUTHENTICATOR),
                    Optional.of("one that asks for a login"),
                    true);
        }
    }

    private void compare(String node, EffectiveSettings actual) {
        Set<String> keys = new TreeSet<>(expected.values().keySet());
        keys.addAll(actual.values().keySet());
        for (String key : keys) {
            Optional<String> wanted = expected.find(key);
            if (key.equals("seeds")
                    || (SettingKeys.isHostSpecific(key) && !step.chosen().containsKey(key))) {
                continue;
            }
            if (wanted.filter(value -> value.contains("${node.")).isPresent()) {
                comparison.recordNotChecked(node, key + ", which differs from node to node");
                continue;
            }
            boolean isEqual = wanted.filter(value -> actual.has(key, value)).isPresent();
            comparison.compareSetting(node, key, wanted, isEqual ? wanted : actual.find(key), isCritical(key, actual));
            hasWrongTokens |= !isEqual && key.equals(SettingKeys.TOKENS) && isCritical(key, actual);
        }
        if (expected.requiresLogin() && !actual.requiresLogin()) {
            open.add(node);
        }
    }

    private boolean isCritical(String key, EffectiveSettings actual) {
        return switch (key) {
            // The number of tokens need not match the source's. It is critical only if the plan specifies it.
            case SettingKeys.TOKENS ->
                step.planned().containsKey(key) || step.chosen().containsKey(key);
            // Operators sometimes disable hints temporarily on running nodes, so a new node with hints enabled is never
            // a critical difference.
            case "hinted_handoff_enabled" -> !actual.has(key, "true");
            default -> SettingKeys.isCritical(key);
        };
    }

    boolean hasCriticalDifferences() {
        return comparison.hasCriticalDifferences();
    }

    Outcome outcome() {
        if (comparison.toOutcome() instanceof Outcome.Blocked blocked) {
            String exposed = open.isEmpty()
                    ? ""
                    : "Stop " + String.join(", ", open)
                            + " now: any client can read and change the cluster's data there without a login. ";
            String tokens = hasWrongTokens
                    ? ". A node cannot change num_tokens after it has joined: roll back to replace it"
                    : "";
            return new Outcome.Blocked(exposed + blocked.reason() + tokens, blocked.checkAgainAfter());
        }
        List<String> evidence = new ArrayList<>();
        if (!secured.isEmpty()) {
            evidence.add("A connection without credentials was asked to log in by " + String.join(", ", secured));
        }
        evidence.addAll(comparison.evidence());
        return new Outcome.Done(evidence);
    }
}
