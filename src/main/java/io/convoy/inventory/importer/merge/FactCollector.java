package io.convoy.inventory.importer.merge;

import io.convoy.common.base.Plurals;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceItem;
import io.convoy.inventory.importer.syntax.SourceItem.Entry;
import io.convoy.inventory.importer.syntax.SourceItem.Mapping;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.importer.syntax.SourceItem.Sequence;
import io.convoy.inventory.importer.syntax.SourceLocation;
import io.convoy.inventory.model.Quoted;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the rows that are read from imported tables and tool output, and builds one inventory tree from them. Rows
 * of the same cluster are merged across files. A row ({@code FactRow}) holds values, called facts, that describe a node
 * or a group of identical nodes, and their cluster.
 */
public final class FactCollector {

    /** The estimated memory of a row, including the node that is built from it. */
    private static final int ROW_BYTES = 2000;

    private final SourceMapping mapping;
    private final ProblemCollector problems;
    private final List<FactRow> rows = new ArrayList<>();
    private final List<Consumer<Set<String>>> deferredChecks = new ArrayList<>();
    /** The Ansible variables of each host or group, by its name. */
    private final Map<String, Map<String, Scalar>> variablesByOwner = new LinkedHashMap<>();

    private final Set<String> requestedOwners = new HashSet<>();

    private final Set<String> skippedClusters = new TreeSet<>();
    private final Set<String> clustersWithEnvironment = new HashSet<>();
    private final Map<String, CountedLayout> layoutsByClusterId = new HashMap<>();

    public FactCollector(SourceMapping mapping, ProblemCollector problems) {
        this.mapping = mapping;
        this.problems = problems;
    }

    public SourceMapping mapping() {
        return mapping;
    }

    public ProblemCollector problems() {
        return problems;
    }

    public void add(FactRow row) {
        problems.reserveMemory(ROW_BYTES);
        row.withIdentity(ClusterIdentity.ofEnsemble(row.getText(Column.ZOOKEEPER), row.getText(Column.CHROOT)));
        rows.add(row);
    }

    /** Lists a host, service or line that is not imported. The note names it and gives the reason. */
    public void leaveOut(SourceLocation location, String note) {
        problems.notes().addIgnored(location, note);
    }

    /** Returns the first layout that any file has given for the cluster, which may be this one. */
    public CountedLayout keepFirstLayout(String clusterId, CountedLayout layout) {
        return layoutsByClusterId.computeIfAbsent(clusterId, key -> layout);
    }

    /** Defers a check until all files are read. It receives the names and addresses of all imported hosts. */
    public void afterReading(Consumer<Set<String>> check) {
        deferredChecks.add(check);
    }

    private void runDeferredChecks() {
        Set<String> hosts = deferredChecks.isEmpty()
                ? Set.of()
                : rows.stream()
                        .flatMap(row -> Stream.of(row.getText(Column.HOST), row.getText(Column.ADDRESS)))
                        .collect(Collectors.toSet());
        deferredChecks.forEach(check -> check.accept(hosts));
    }

    public int rowCount() {
        return rows.size();
    }

    /**
     * Stores the values of an Ansible variables file until the Ansible inventory that lists their host or group is
     * read.
     */
    public void storeVariables(String hostOrGroup, Map<String, Scalar> facts) {
        Map<String, Scalar> stored = variablesByOwner.computeIfAbsent(hostOrGroup, key -> new LinkedHashMap<>());
        facts.forEach((name, value) -> {
            Scalar earlier = stored.putIfAbsent(name, value);
            if (earlier != null && !earlier.text().equals(value.text())) {
                problems.add(
                        value.place(),
                        "Another file for " + Quoted.of(hostOrGroup) + " gives " + name
                                + " another value: import each Ansible inventory separately, with its own variables");
            }
        });
    }

    public Map<String, Scalar> getVariables(String hostOrGroup) {
        requestedOwners.add(hostOrGroup);
        return variablesByOwner.getOrDefault(hostOrGroup, Map.of());
    }

    /** Returns whether any file has supplied variables for hosts or groups. */
    public boolean hasVariables() {
        return !variablesByOwner.isEmpty();
    }

    public boolean hasOnlyTableRows() {
        return rows.stream().allMatch(FactRow::isFromTable);
    }

    /**
     * Sets a guessed value in the row and explains the guess in the import report. Does nothing if the row already has
     * a value for the column, or if the operator's mapping file gives a default for it.
     */
    public void guessValue(FactRow row, Column column, String text, String reason) {
        if (row.getText(column).isEmpty() && mapping.findDefault(column).isEmpty() && !text.isBlank()) {
            row.setGuessed(column, text);
            problems.notes().addGuess(row.location(), column.header() + " '" + text + "': " + reason);
        }
    }

    /**
     * Infers the environment from the file's name for all rows from {@code firstRow} on, except those whose cluster
     * name indicates an environment.
     */
    public void guessEnvironmentFromFileName(int firstRow, String fileName) {
        EnvironmentNames.findInName(fileName).ifPresent(environment -> rows.subList(firstRow, rows.size()).stream()
                .filter(row ->
                        EnvironmentNames.findInName(row.getText(Column.CLUSTER)).isEmpty())
                .forEach(row -> guessValue(row, Column.ENVIRONMENT, environment, "inferred from the file's name")));
    }

    /**
     * Returns the names of the columns for which at least one imported row has a stated, rather than guessed, value. A
     * cluster label such as {@code app} is included as {@code label:app}.
     */
    public Set<String> listProvidedColumns() {
        Set<String> columns = Arrays.stream(Column.values())
                .filter(column ->
                        rows.stream().anyMatch(row -> !row.getText(column).isEmpty() && !row.isGuessed(column)))
                .map(Column::header)
                .collect(Collectors.toCollection(HashSet::new));
        for (FactRow row : rows) {
            row.labels().keySet().forEach(label -> columns.add("label:" + label));
        }
        return columns;
    }

    /**
     * Returns the clusters whose environment was stated rather than guessed. The set is filled by {@link
     * #buildDocument}.
     */
    public Set<String> clustersWithEnvironment() {
        return Set.copyOf(clustersWithEnvironment);
    }

    /**
     * Summarizes, for the import report, how many rows were added from index {@code firstRow} on and which columns they
     * fill, as in {@code 3 entries with address, rack}.
     */
    public String summarizeRows(int firstRow) {
        List<FactRow> summarizedRows = rows.subList(firstRow, rows.size());
        String columns = Arrays.stream(Column.values())
                .filter(column -> summarizedRows.stream()
                        .anyMatch(row -> !row.getText(column).isEmpty()))
                .map(Column::header)
                .collect(Collectors.joining(", "));
        return Plurals.format(summarizedRows.size(), "entry", "entries") + " with " + columns;
    }

    /**
     * Builds the tree that a native inventory file would have, or throws a {@code Refusal} if required values are
     * missing.
     */
    public SourceItem buildDocument(String fleetName) {
        runDeferredChecks();
        noteUnusedVariables();
        Map<String, ClusterAssembler> clusters = new LinkedHashMap<>();
        VersionResolver versions = new VersionResolver(mapping, problems);
        Map<String, List<FactRow>> rowsByCluster = groupRowsByCluster();
        List<MissingCells> importable = resolveMissingCells(rowsByCluster);
        rowsByCluster.keySet().removeAll(skippedClusters);
        rowsByCluster.forEach((name, clusterRows) -> {
            ClusterAssembler cluster = new ClusterAssembler(clusterRows.get(0), name, mapping, problems);
            clusterRows.forEach(cluster::add);
            clusters.put(name, cluster);
            versions.add(name, cluster.kind(), clusterRows);
        });
        versions.resolveAll().forEach((name, version) -> Objects.requireNonNull(clusters.get(name))
                .setVersion(version));
        importable.stream().filter(missing -> missing.lacks(Column.VERSION)).forEach(missing -> Objects.requireNonNull(
                        clusters.get(missing.cluster()))
                .setVersion(new Scalar(SourceLocation.root(1, 1), MissingCells.PLACEHOLDER_VERSION)));

        int problemsBefore = problems.count();
        clusters.values().forEach(cluster -> cluster.fillMissingValues(mapping));
        clusters.values().stream()
                .filter(ClusterAssembler::hasExplicitEnvironment)
                .forEach(cluster -> clustersWithEnvironment.add(cluster.name()));
        if (problems.count() > problemsBefore) {
            throw problems.toRefusal();
        }
        return buildDocument(
                fleetName,
                clusters.values().stream().map(ClusterAssembler::buildTree).toList());
    }

    /** Skips the clusters that cannot be completed, and returns the others. If none is left, the missing values are errors. */
    private List<MissingCells> resolveMissingCells(Map<String, List<FactRow>> rowsByCluster) {
        List<MissingCells> all = rowsByCluster.entrySet().stream()
                .map(cluster -> MissingCells.find(cluster.getKey(), cluster.getValue(), this))
                .toList();
        List<MissingCells> importable =
                all.stream().filter(MissingCells::canImport).toList();
        if (importable.isEmpty()) {
            all.forEach(MissingCells::reportPlaceholders);
            problems.throwIfAny();
            return importable;
        }
        all.stream().filter(missing -> !missing.canImport()).forEach(missing -> {
            missing.noteSkipped();
            skippedClusters.add(missing.cluster());
        });
        importable.forEach(MissingCells::leaveToDiscovery);
        return importable;
    }

    /** Returns whether {@link #buildDocument} has skipped rows that lack a required value. */
    public boolean hasSkippedClusters() {
        return !skippedClusters.isEmpty();
    }

    private void noteUnusedVariables() {
        variablesByOwner.forEach((owner, variables) -> variables.values().stream()
                .findFirst()
                .filter(first -> !requestedOwners.contains(owner))
                .ifPresent(first -> leaveOut(
                        first.place(),
                        "these variables: no host or group is called " + Quoted.of(owner)
                                + "; name the file after the one to which they apply")));
    }

    /** Groups the rows by the name of their cluster, and refuses the import if that would merge different clusters. */
    private Map<String, List<FactRow>> groupRowsByCluster() {
        ClusterNameResolver names = new ClusterNameResolver(mapping, rows, problems.notes());
        Map<String, List<FactRow>> rowsByCluster =
                rows.stream().collect(Collectors.groupingBy(names::resolve, LinkedHashMap::new, Collectors.toList()));
        int problemsBefore = problems.count();
        rowsByCluster.forEach((name, clusterRows) ->
                IdentityCheck.reportConflicts(name, clusterRows, names::isMappedByIdentity, problems));
        if (problems.count() > problemsBefore) {
            throw problems.toRefusal();
        }
        return rowsByCluster;
    }

    private SourceItem buildDocument(String fleetName, List<SourceItem> clusters) {
        SourceLocation location = SourceLocation.root(1, 1);
        Map<String, Entry> entries = new LinkedHashMap<>();
        entries.put("apiVersion", toEntry(new Scalar(location, "convoy/v1")));
        entries.put("kind", toEntry(new Scalar(location, "Inventory")));
        entries.put("fleet", toEntry(new Scalar(location, fleetName)));
        entries.put("clusters", toEntry(new Sequence(location, clusters)));
        return new Mapping(location, entries, Map.of());
    }

    private static Entry toEntry(SourceItem item) {
        return new Entry(item.place(), item);
    }
}
