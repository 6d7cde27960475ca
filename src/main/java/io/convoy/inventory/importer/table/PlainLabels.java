package io.convoy.inventory.importer.table;

import io.convoy.common.base.Texts;
import io.convoy.inventory.importer.merge.LabelColumns;
import io.convoy.inventory.model.Quoted;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Counts the values of the columns that mean nothing to Convoy, so that a status such as "Do not migrate" stands out in a preview. */
final class PlainLabels {

    private static final int MAX_VALUES = 10;
    private static final Pattern SECRET = Pattern.compile("(?i)passw|pwd|secret|token|key\\b|credential|login");

    private final Map<String, Map<String, Integer>> countsByLabel = new LinkedHashMap<>();

    void add(String label, String value) {
        if (!value.isEmpty()) {
            countsByLabel.computeIfAbsent(label, key -> new LinkedHashMap<>()).merge(value, 1, Integer::sum);
        }
    }

    List<String> describe() {
        return countsByLabel.entrySet().stream()
                .filter(label -> !LabelColumns.findLabel(label.getKey()).equals(Optional.of(label.getKey())))
                .map(label -> "column " + Quoted.of(label.getKey()) + " is only a label"
                        + (SECRET.matcher(label.getKey()).find() ? "" : ": " + describeValues(label.getValue())))
                .toList();
    }

    private static String describeValues(Map<String, Integer> counts) {
        return Texts.abbreviateList(
                counts.entrySet().stream()
                        .map(value -> Quoted.of(value.getKey()) + " (" + value.getValue() + ")")
                        .toList(),
                MAX_VALUES);
    }
}
