package io.convoy.migration.provision;

import io.convoy.common.base.Plurals;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Collects the differences between the effective settings of new nodes and the settings that they should have, which
 * come from the old nodes and the plan.
 *
 * <p>The product-specific caller reads the nodes, decides which keys are critical and records its results here. A
 * critical difference could lose data, weaken security or break clients, and stops the run. The values of secret
 * settings are never recorded.
 */
public final class SettingsComparison {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

    /** The maximum number of listed differences, which keeps a message readable for a large cluster. */
    private static final int MAX_LISTED = 40;

    private record Mismatch(String key, String expected, String actual) {}

    private final Map<Mismatch, Set<String>> criticalMismatches = new LinkedHashMap<>();
    private final Map<Mismatch, Set<String>> otherMismatches = new LinkedHashMap<>();
    private final Map<String, Set<String>> notChecked = new LinkedHashMap<>();
    private final Map<String, String> deliberateChanges = new TreeMap<>();
    private final Set<String> nodes = new LinkedHashSet<>();
    private final Set<String> keys = new HashSet<>();

    /** Compares one setting of one node. The caller has normalised both values; an empty one means that the key is not set. */
    public void compareSetting(
            String node, String key, Optional<String> expected, Optional<String> actual, boolean isCritical) {
        if (Provisioning.isSecret(key)
                || expected.filter(Provisioning::hasSecretReference).isPresent()) {
            recordNotChecked(node, key + ", which is secret");
            return;
        }
        nodes.add(node);
        keys.add(key);
        if (!expected.equals(actual)) {
            (isCritical ? criticalMismatches : otherMismatches)
                    .computeIfAbsent(
                            new Mismatch(key, formatValue(expected), formatValue(actual)),
                            unused -> new LinkedHashSet<>())
                    .add(node);
        }
    }

    /** Records what could not be read on a node, with the reason. */
    public void recordNotChecked(String node, String description) {
        notChecked.computeIfAbsent(description, unused -> new LinkedHashSet<>()).add(node);
    }

    /**
     * Records that a setting differs from the old nodes on purpose, because the inventory's {@code target.settings}
     * overrides it.
     */
    public void recordDeliberateChange(String key, String value) {
        deliberateChanges.put(key, value);
    }

    public boolean hasCriticalDifferences() {
        return !criticalMismatches.isEmpty();
    }

    /**
     * Returns the step's result: blocked if there is a critical difference, and otherwise done, with the report lines
     * from {@link #evidence}.
     */
    public Outcome toOutcome() {
        if (!hasCriticalDifferences()) {
            return new Outcome.Done(evidence());
        }
        return new Outcome.Blocked(
                RunCode.NEW_NODE_UNSAFE,
                "New nodes have settings that would lose data, open access or break clients: "
                        + String.join("; ", describeMismatches(criticalMismatches))
                        + ". Correct the settings and restart these nodes; the run then continues. If a difference is"
                        + " deliberate, roll back, put it into target.settings and plan again",
                RECHECK_INTERVAL);
    }

    /** Returns lines that list what was compared, what differs and what was not checked. */
    public List<String> evidence() {
        List<String> lines = new ArrayList<>();
        if (!nodes.isEmpty()) {
            lines.add("Compared " + Plurals.format(keys.size(), "setting") + " on " + String.join(", ", nodes) + ": "
                    + (criticalMismatches.isEmpty()
                            ? "no critical difference"
                            : Plurals.format(criticalMismatches.size(), "critical difference")));
        }
        describeMismatches(criticalMismatches).forEach(line -> lines.add("Critical difference: " + line));
        describeMismatches(otherMismatches).forEach(line -> lines.add("Other difference: " + line));
        deliberateChanges.forEach((key, value) -> lines.add("Chosen in target.settings: " + key + " is " + value));
        notChecked.forEach((description, affectedNodes) ->
                lines.add("Not checked on " + String.join(", ", affectedNodes) + ": " + description));
        return lines;
    }

    private static List<String> describeMismatches(Map<Mismatch, Set<String>> mismatches) {
        List<String> lines = new ArrayList<>();
        mismatches.entrySet().stream().limit(MAX_LISTED).forEach(entry -> {
            Mismatch mismatch = entry.getKey();
            lines.add(String.join(", ", entry.getValue()) + ": " + mismatch.key() + " is " + mismatch.actual()
                    + ", expected " + mismatch.expected());
        });
        if (mismatches.size() > MAX_LISTED) {
            lines.add("and " + (mismatches.size() - MAX_LISTED) + " more");
        }
        return lines;
    }

    private static String formatValue(Optional<String> value) {
        return value.map(text -> text.isEmpty() ? "empty" : text).orElse("not set");
    }
}
