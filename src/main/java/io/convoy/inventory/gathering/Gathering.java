package io.convoy.inventory.gathering;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Entry;
import io.convoy.inventory.file.Item.Mapping;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Item.Sequence;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Counted;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects the rows that are read from tables and tool output, and builds one inventory tree from them. Rows of the
 * same cluster are merged across files.
 */
public final class Gathering {

    /** The estimated memory of a row, including the node that is built from it. */
    private static final int ROW = 2000;

    private final SourceMapping mapping;
    private final Problems problems;
    private final List<FactRow> rows = new ArrayList<>();
    private final Map<String, Map<Column, Scalar>> remembered = new HashMap<>();
    private final Set<String> withEnvironment = new HashSet<>();

    public Gathering(SourceMapping mapping, Problems problems) {
        this.mapping = mapping;
        this.problems = problems;
    }

    public SourceMapping mapping() {
        return mapping;
    }

    public Problems problems() {
        return problems;
    }

    public void add(FactRow row) {
        problems.take(ROW);
        rows.add(row);
    }

    public int size() {
        return rows.size();
    }

    /** Stores the Ansible variables of a host or group that another file lists. */
    public void remember(String owner, Map<Column, Scalar> facts) {
        remembered.computeIfAbsent(owner, key -> new EnumMap<>(Column.class)).putAll(facts);
    }

    public Map<Column, Scalar> remembered(String owner) {
        return remembered.getOrDefault(owner, Map.of());
    }

    /** Returns whether any file has supplied variables for hosts or groups. */
    public boolean remembers() {
        return !remembered.isEmpty();
    }

    public boolean isOfTables() {
        return rows.stream().allMatch(FactRow::isOfTable);
    }

    /**
     * Sets an inferred value and notes the reason, unless the row or the mapping already gives a value for the column.
     */
    public void guess(FactRow row, Column column, String text, String why) {
        if (row.text(column).isEmpty() && mapping.value(column).isEmpty() && !text.isBlank()) {
            row.guess(column, text);
            problems.notes().guessed(row.place(), column.header() + " '" + text + "': " + why);
        }
    }

    /**
     * Infers the environment from the file's name for all rows from {@code firstRow} on, except those whose cluster
     * name indicates an environment.
     */
    public void guessEnvironment(int from, String file) {
        EnvironmentWords.in(file).ifPresent(environment -> rows.subList(from, rows.size()).stream()
                .filter(row -> EnvironmentWords.in(row.text(Column.CLUSTER)).isEmpty())
                .forEach(row -> guess(row, Column.ENVIRONMENT, environment, "inferred from the file's name")));
    }

    /**
     * Returns the headers of the columns for which any row states a value. Labels are included in the form {@code
     * label:app}.
     */
    public Set<String> said() {
        Set<String> said = Arrays.stream(Column.values())
                .filter(column ->
                        rows.stream().anyMatch(row -> !row.text(column).isEmpty() && !row.isGuessed(column)))
                .map(Column::header)
                .collect(Collectors.toCollection(HashSet::new));
        for (FactRow row : rows) {
            row.labels().keySet().forEach(label -> said.add("label:" + label));
        }
        return said;
    }

    /**
     * Returns the clusters whose environment was stated rather than guessed. The set is filled by {@link
     * #buildDocument}.
     */
    public Set<String> withEnvironment() {
        return Set.copyOf(withEnvironment);
    }

    /** Summarizes the rows from {@code firstRow} on, as in {@code 3 entries with address, rack}. */
    public String told(int from) {
        List<FactRow> some = rows.subList(from, rows.size());
        String columns = Arrays.stream(Column.values())
                .filter(column ->
                        some.stream().anyMatch(row -> !row.text(column).isEmpty()))
                .map(Column::header)
                .collect(Collectors.joining(", "));
        return Counted.of(some.size(), "entry", "entries") + " with " + columns;
    }

    /**
     * Builds the tree that a native inventory file would have, or throws a {@code Refusal} if required values are
     * missing.
     */
    public Item document(String fleet) {
        ClusterNames names = new ClusterNames(mapping, rows, problems.notes());
        Map<String, GatheredCluster> clusters = new LinkedHashMap<>();
        for (FactRow row : rows) {
            clusters.computeIfAbsent(names.of(row), name -> new GatheredCluster(row, name, mapping, problems))
                    .add(row);
        }
        int before = problems.count();
        clusters.values().forEach(cluster -> cluster.complete(mapping));
        clusters.values().stream()
                .filter(GatheredCluster::saysEnvironment)
                .forEach(cluster -> withEnvironment.add(cluster.name()));
        if (problems.count() > before) {
            throw problems.refusal();
        }
        return document(
                fleet, clusters.values().stream().map(GatheredCluster::tree).toList());
    }

    private Item document(String fleet, List<Item> clusters) {
        Place place = Place.root(1, 1);
        Map<String, Entry> entries = new LinkedHashMap<>();
        entries.put("apiVersion", entry(new Scalar(place, "convoy/v1")));
        entries.put("kind", entry(new Scalar(place, "Inventory")));
        entries.put("fleet", entry(new Scalar(place, fleet)));
        entries.put("clusters", entry(new Sequence(place, clusters)));
        return new Mapping(place, entries, Map.of());
    }

    private static Entry entry(Item item) {
        return new Entry(item.place(), item);
    }
}
