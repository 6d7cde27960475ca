package io.convoy.inventory.gathering;

import io.convoy.base.ClusterName;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Notes;
import io.convoy.inventory.model.Quoted;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Determines the inventory name of the cluster to which a row belongs. */
final class ClusterNames {

    private static final int LONGEST = 63;

    private final SourceMapping mapping;
    private final Notes notes;
    private final String onlyOne;
    private final Map<String, String> known = new HashMap<>();
    private final Map<String, String> lettersOf = new HashMap<>();
    private final Map<String, Set<String>> environments = new HashMap<>();

    ClusterNames(SourceMapping mapping, List<FactRow> rows, Notes notes) {
        this.mapping = mapping;
        this.notes = notes;
        List<String> named = rows.stream()
                .map(row -> row.text(Column.CLUSTER))
                .filter(name -> !name.isEmpty())
                .distinct()
                .limit(2)
                .toList();
        this.onlyOne = named.size() == 1 ? named.get(0) : "";
        rows.stream().filter(row -> row.isGuessed(Column.CLUSTER)).forEach(row -> environments
                .computeIfAbsent(row.text(Column.CLUSTER), name -> new TreeSet<>())
                .add(environmentOf(row)));
    }

    /** Returns the name of the row's cluster; an empty string if neither the files nor the mapping give one. */
    String of(FactRow row) {
        String written = row.isGuessed(Column.CLUSTER) ? guessed(row) : row.text(Column.CLUSTER);
        if (written.isEmpty()) {
            return mapping.value(Column.CLUSTER)
                    .map(Scalar::text)
                    .orElseGet(() -> row.isOfTable() ? "" : theOnlyOne(row));
        }
        return known.computeIfAbsent(written, name -> named(row, name));
    }

    /**
     * Appends the environment to a guessed name that occurs in several environments, because such machines belong to
     * different clusters.
     */
    private String guessed(FactRow row) {
        String name = row.text(Column.CLUSTER);
        return environments.getOrDefault(name, Set.of()).size() > 1
                ? (name + "-" + environmentOf(row)).replaceFirst("-$", "")
                : name;
    }

    private static String environmentOf(FactRow row) {
        String written = row.text(Column.ENVIRONMENT);
        return EnvironmentWords.of(written).orElse(written);
    }

    private String theOnlyOne(FactRow row) {
        if (onlyOne.isEmpty()) {
            return "";
        }
        notes.guessed(row.place(), "this is about " + Quoted.of(onlyOne) + ", the only cluster that is named");
        return known.computeIfAbsent(onlyOne, name -> named(row, name));
    }

    private String named(FactRow row, String written) {
        String mapped = mapping.clusters().get(written);
        if (mapped != null) {
            return mapped;
        }
        String label = label(written);
        if (ClusterName.isValid(written) || !ClusterName.isValid(label) || isAnothers(label, written)) {
            return written;
        }
        notes.guessed(row.place(), "cluster " + Quoted.of(written) + " is called " + label + " in the inventory");
        return label;
    }

    /**
     * Returns whether another cluster's name has the same DNS label but different letters, for example non-ASCII ones.
     * The name is then left invalid and rejected, so that the two clusters are not merged.
     */
    private boolean isAnothers(String label, String written) {
        String letters = written.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{M}\\p{N}]+", "");
        return !letters.equals(lettersOf.computeIfAbsent(label, key -> letters));
    }

    private static String label(String text) {
        String label = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        return label.substring(0, Math.min(LONGEST, label.length())).replaceAll("^-+|-+$", "");
    }
}
