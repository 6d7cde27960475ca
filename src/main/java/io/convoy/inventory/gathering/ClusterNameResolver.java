package io.convoy.inventory.gathering;

import io.convoy.base.ClusterName;
import io.convoy.inventory.file.ImportNotes;
import io.convoy.inventory.file.SourceItem.Scalar;
import io.convoy.inventory.model.Quoted;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Determines the inventory name of the cluster to which a row belongs. */
final class ClusterNameResolver {

    private static final int MAX_NAME_LENGTH = 63;

    private final SourceMapping mapping;
    private final ImportNotes notes;
    private final String soleClusterName;
    private final Map<String, String> resolvedNames = new HashMap<>();
    private final Map<String, String> lettersByLabel = new HashMap<>();
    private final Map<String, Set<String>> environmentsByGuessedName = new HashMap<>();

    ClusterNameResolver(SourceMapping mapping, List<FactRow> rows, ImportNotes notes) {
        this.mapping = mapping;
        this.notes = notes;
        List<String> distinctNames = rows.stream()
                .map(row -> row.getText(Column.CLUSTER))
                .filter(name -> !name.isEmpty())
                .distinct()
                .limit(2)
                .toList();
        this.soleClusterName = distinctNames.size() == 1 ? distinctNames.get(0) : "";
        rows.stream().filter(row -> row.isGuessed(Column.CLUSTER)).forEach(row -> environmentsByGuessedName
                .computeIfAbsent(row.getText(Column.CLUSTER), name -> new TreeSet<>())
                .add(environmentOf(row)));
    }

    /**
     * Returns the name of the cluster to which an imported row belongs; an empty string if neither the imported files
     * nor the operator's mapping file give one.
     */
    String resolve(FactRow row) {
        String sourceName = row.isGuessed(Column.CLUSTER) ? qualifyGuessedName(row) : row.getText(Column.CLUSTER);
        if (sourceName.isEmpty()) {
            return mapping.findDefault(Column.CLUSTER)
                    .map(Scalar::text)
                    .orElseGet(() -> row.isFromTable() ? "" : useSoleClusterName(row));
        }
        return resolvedNames.computeIfAbsent(sourceName, name -> toInventoryName(row, name));
    }

    /**
     * Returns the row's guessed cluster name. If the same name was guessed for machines in several environments, such
     * as staging and production, the environment is appended, because those machines belong to different clusters.
     */
    private String qualifyGuessedName(FactRow row) {
        String name = row.getText(Column.CLUSTER);
        return environmentsByGuessedName.getOrDefault(name, Set.of()).size() > 1
                ? (name + "-" + environmentOf(row)).replaceFirst("-$", "")
                : name;
    }

    private static String environmentOf(FactRow row) {
        String environment = row.getText(Column.ENVIRONMENT);
        return EnvironmentNames.findBySynonym(environment).orElse(environment);
    }

    private String useSoleClusterName(FactRow row) {
        if (soleClusterName.isEmpty()) {
            return "";
        }
        notes.addGuess(
                row.location(),
                "this entry is assigned to " + Quoted.of(soleClusterName) + ", the only cluster that is named");
        return resolvedNames.computeIfAbsent(soleClusterName, name -> toInventoryName(row, name));
    }

    private String toInventoryName(FactRow row, String sourceName) {
        String mappedName = mapping.clusters().get(sourceName);
        if (mappedName != null) {
            return mappedName;
        }
        String label = toDnsLabel(sourceName);
        if (ClusterName.isValid(sourceName)
                || !ClusterName.isValid(label)
                || collidesWithOtherName(label, sourceName)) {
            return sourceName;
        }
        notes.addGuess(
                row.location(), "cluster " + Quoted.of(sourceName) + " is called " + label + " in the inventory");
        return label;
    }

    /**
     * Returns whether the name of another imported cluster has already been converted to the same DNS label, which
     * would merge the two clusters. This can happen because the conversion drops non-ASCII letters.
     */
    private boolean collidesWithOtherName(String label, String sourceName) {
        String letters = sourceName.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{M}\\p{N}]+", "");
        return !letters.equals(lettersByLabel.computeIfAbsent(label, key -> letters));
    }

    private static String toDnsLabel(String text) {
        String label = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return label.substring(0, Math.min(MAX_NAME_LENGTH, label.length())).replaceAll("^-+|-+$", "");
    }
}
