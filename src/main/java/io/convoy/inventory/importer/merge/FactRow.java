package io.convoy.inventory.importer.merge;

import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.importer.syntax.SourceLocation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The format-independent form of one imported table row, or of one entry in another tool's output. It holds values,
 * keyed by {@code Column}, that describe a node or a group of identical nodes, and their cluster.
 */
public final class FactRow {

    private final SourceLocation location;
    private final boolean fromTable;
    private final Map<Column, Scalar> facts = new EnumMap<>(Column.class);
    private final Map<String, Scalar> labels = new LinkedHashMap<>();
    private final Map<Column, Scalar> unknownCells = new EnumMap<>(Column.class);
    private final Set<Column> guessedColumns = EnumSet.noneOf(Column.class);

    /** The values for the {@code access.kubernetes} section of the cluster's inventory entry. */
    private final Map<String, Scalar> kubernetesKeys = new LinkedHashMap<>();

    /** The values for this row's datacenter under {@code access.kubernetes.datacenters}. */
    private final Map<String, Scalar> placementKeys = new LinkedHashMap<>();

    private final List<ClusterIdentity> identities = new ArrayList<>();
    private boolean isController;

    private FactRow(SourceLocation location, boolean fromTable) {
        this.location = location;
        this.fromTable = fromTable;
    }

    /** Creates a row of a hand-written table. {@link MissingCells} finds the required values that it lacks. */
    public static FactRow fromTable(SourceLocation location) {
        return new FactRow(location, true);
    }

    /** Creates a row from a tool's output. Values may be missing, because a tool does not know everything. */
    public static FactRow fromTool(SourceLocation location) {
        return new FactRow(location, false);
    }

    /** Sets a column's value, unless the text is blank or the column already has a value. */
    public FactRow with(Column column, SourceLocation valueLocation, String text) {
        if (!text.isBlank()) {
            facts.putIfAbsent(column, new Scalar(valueLocation, text.strip()));
        }
        return this;
    }

    public FactRow with(Column column, String text) {
        return with(column, location, text);
    }

    /** Sets a column's value and marks it as inferred rather than stated. */
    void setGuessed(Column column, String text) {
        with(column, text);
        guessedColumns.add(column);
    }

    FactRow without(Column column) {
        facts.remove(column);
        return this;
    }

    /** Keeps the text of a cell that states no value, such as {@code TBD}, so that messages can quote it. */
    public void addUnknown(Column column, SourceLocation cell, String text) {
        unknownCells.put(column, new Scalar(cell, text));
    }

    Optional<Scalar> findUnknown(Column column) {
        return Optional.ofNullable(unknownCells.get(column));
    }

    /** Returns the address and the name of the row's host, as far as it has them. */
    Stream<String> listHostKeys() {
        return Stream.of(getText(Column.ADDRESS), getText(Column.HOST)).filter(key -> !key.isEmpty());
    }

    boolean isGuessed(Column column) {
        return guessedColumns.contains(column);
    }

    public FactRow withLabel(String key, SourceLocation valueLocation, String text) {
        if (!text.isBlank()) {
            labels.putIfAbsent(key, new Scalar(valueLocation, text.strip()));
        }
        return this;
    }

    /**
     * Returns a copy of this row for a single host. It is used when the {@code nodes} cell lists host names instead of
     * a count.
     */
    public FactRow copyForHost(String host) {
        FactRow row = new FactRow(location, fromTable);
        row.facts.putAll(facts);
        row.labels.putAll(labels);
        row.unknownCells.putAll(unknownCells);
        row.guessedColumns.addAll(guessedColumns);
        row.isController = isController;
        row.facts.remove(Column.NODES);
        return row.with(host.matches("[\\d.]+") ? Column.ADDRESS : Column.HOST, host);
    }

    /** Returns the column's value; an empty string if it has none. */
    public String getText(Column column) {
        return findValue(column).map(Scalar::text).orElse("");
    }

    Optional<Scalar> findValue(Column column) {
        return Optional.ofNullable(facts.get(column));
    }

    Map<String, Scalar> kubernetesKeys() {
        return kubernetesKeys;
    }

    Map<String, Scalar> placementKeys() {
        return placementKeys;
    }

    /**
     * Records where the row's cluster and datacenter run on Kubernetes.
     *
     * @param cluster the values for the inventory's {@code access.kubernetes} section
     * @param placement the values for the datacenter's entry under {@code access.kubernetes.datacenters}
     */
    public FactRow withKubernetes(Map<String, String> cluster, Map<String, String> placement) {
        cluster.forEach((key, text) -> kubernetesKeys.put(key, new Scalar(location, text)));
        placement.forEach((key, text) -> placementKeys.put(key, new Scalar(location, text)));
        return this;
    }

    /** Adds evidence of the row's cluster, unless the identity has no value. */
    public FactRow withIdentity(ClusterIdentity identity) {
        if (!identity.values().isEmpty()) {
            identities.add(identity);
        }
        return this;
    }

    List<ClusterIdentity> identities() {
        return identities;
    }

    /** Marks the row's nodes as dedicated KRaft controllers. */
    public FactRow asController() {
        return asControllerInAnyMode().with(Column.METADATA, "kraft");
    }

    /** Marks the row's nodes as controllers of a cluster whose brokers may still use ZooKeeper. */
    public FactRow asControllerInAnyMode() {
        isController = true;
        return with(Column.KIND, "kafka");
    }

    boolean isController() {
        return isController;
    }

    Map<String, Scalar> labels() {
        return labels;
    }

    SourceLocation location() {
        return location;
    }

    boolean isFromTable() {
        return fromTable;
    }

    /** Returns whether the row describes a single node rather than a count of nodes. */
    boolean isHost() {
        return facts.containsKey(Column.HOST) || facts.containsKey(Column.ADDRESS);
    }

    void copyValue(Column column, MergedFacts target, String key) {
        findValue(column).ifPresent(fact -> target.add(key, fact));
    }
}
