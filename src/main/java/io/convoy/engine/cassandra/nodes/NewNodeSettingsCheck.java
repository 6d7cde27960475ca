package io.convoy.engine.cassandra.nodes;

import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.engine.cassandra.settings.SettingKeys;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep.VerifySettings;
import io.convoy.migration.provision.SettingsComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the Cassandra settings of a new datacenter's nodes with the expected ones, and decides which differences
 * stop the run. It does no I/O.
 *
 * <p>The expected settings are those of the old (source) datacenter, overridden first by the values that the plan sets
 * ({@code planned}) and then by those that the inventory specifies ({@code chosen}). A critical difference stops the
 * run.
 */
final class NewNodeSettingsCheck {

    private final VerifySettings step;
    private final EffectiveSettings expected;
    private final SettingsComparison comparison = new SettingsComparison();
    private final List<String> nodesRequiringLogin = new ArrayList<>();
    private final List<String> nodesWithoutLogin = new ArrayList<>();
    private boolean hasWrongTokens;

    NewNodeSettingsCheck(VerifySettings step, EffectiveSettings source) {
        this.step = step;
        this.expected = source.withOverrides(step.planned()).withOverrides(step.chosen());
        step.chosen().forEach(comparison::recordDeliberateChange);
    }

    /**
     * Compares one new node's settings with the expected ones.
     *
     * @param settings empty if they cannot be read yet, because the node requires a login and system_auth has not been
     *     replicated to its datacenter
     */
    void addNode(String node, Optional<EffectiveSettings> settings) {
        settings.ifPresentOrElse(actual -> compareNode(node, actual), () -> addNodeRequiringLogin(node));
    }

    private void addNodeRequiringLogin(String node) {
        if (expected.requiresLogin()) {
            nodesRequiringLogin.add(node);
            comparison.recordNotChecked(
                    node, "all other settings, which a later step reads when the node admits logins");
        } else {
            comparison.compareSetting(
                    node,
                    SettingKeys.AUTHENTICATOR,
                    expected.find(SettingKeys.AUTHENTICATOR),
                    Optional.of("one that asks for a login"),
                    true);
        }
    }

    private void compareNode(String node, EffectiveSettings actual) {
        Set<String> keys = new TreeSet<>(expected.values().keySet());
        keys.addAll(actual.values().keySet());
        for (String key : keys) {
            Optional<String> expectedValue = expected.find(key);
            if (key.equals("seeds")
                    || (SettingKeys.isHostSpecific(key) && !step.chosen().containsKey(key))) {
                continue;
            }
            if (expectedValue.filter(value -> value.contains("${node.")).isPresent()) {
                comparison.recordNotChecked(node, key + ", which differs from node to node");
                continue;
            }
            if (step.chosen().containsKey(key) && actual.isUnreported(key)) {
                comparison.recordNotChecked(node, key + ", which this version of Cassandra does not report");
                continue;
            }
            boolean isEqual =
                    expectedValue.filter(value -> actual.hasValue(key, value)).isPresent();
            comparison.compareSetting(
                    node, key, expectedValue, isEqual ? expectedValue : actual.find(key), isCritical(key, actual));
            hasWrongTokens |= !isEqual && key.equals(SettingKeys.TOKENS) && isCritical(key, actual);
        }
        if (actual.isUnreported("cdc_enabled")) {
            comparison.recordNotChecked(
                    node,
                    "encryption, change data capture, user-defined functions and all other settings that Cassandra 3.11 does not report");
        }
        if (expected.requiresLogin() && !actual.requiresLogin()) {
            nodesWithoutLogin.add(node);
        }
    }

    private boolean isCritical(String key, EffectiveSettings actual) {
        return switch (key) {
            // New nodes may have a different num_tokens than the old datacenter. A difference stops the run only if the
            // plan specifies the value.
            case SettingKeys.TOKENS ->
                step.planned().containsKey(key) || step.chosen().containsKey(key);
            // Operators sometimes disable hints temporarily on the old nodes, so a new node that differs from them by
            // having hints enabled does not stop the run.
            case "hinted_handoff_enabled" -> !actual.hasValue(key, "true");
            default -> SettingKeys.isCritical(key);
        };
    }

    boolean hasCriticalDifferences() {
        return comparison.hasCriticalDifferences();
    }

    Outcome outcome() {
        if (comparison.toOutcome() instanceof Outcome.Blocked blocked) {
            String exposureWarning = nodesWithoutLogin.isEmpty()
                    ? ""
                    : "Stop " + String.join(", ", nodesWithoutLogin)
                            + " now: any client can read and change the cluster's data there without a login. ";
            String tokenAdvice = hasWrongTokens
                    ? ". A node cannot change num_tokens after it has joined: roll back to replace it"
                    : "";
            Condition condition = blocked.condition().withText(exposureWarning + blocked.reason() + tokenAdvice);
            return new Outcome.Blocked(
                    nodesWithoutLogin.isEmpty()
                            ? condition
                            : CassandraCode.NODE_WITHOUT_LOGIN
                                    .toCondition(String.join(", ", nodesWithoutLogin), condition.text())
                                    .withCertainty(Condition.Certainty.OBSERVED),
                    blocked.checkAgainAfter());
        }
        List<String> evidence = new ArrayList<>();
        if (!nodesRequiringLogin.isEmpty()) {
            evidence.add("A connection without credentials was asked to log in by "
                    + String.join(", ", nodesRequiringLogin));
        }
        evidence.addAll(comparison.evidence());
        return new Outcome.Done(evidence);
    }
}
