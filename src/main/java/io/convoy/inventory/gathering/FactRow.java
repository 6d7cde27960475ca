package io.convoy.inventory.gathering;

import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Place;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The values that one location in a source gives for a node, or a group of identical nodes, and for their cluster. */
public final class FactRow {

    private final Place place;
    private final boolean ofTable;
    private final Map<Column, Scalar> facts = new EnumMap<>(Column.class);
    private final Map<String, Scalar> labels = new LinkedHashMap<>();
    private final Set<Column> guesses = EnumSet.noneOf(Column.class);

    private FactRow(Place place, boolean ofTable) {
        this.place = place;
        this.ofTable = ofTable;
    }

    /** Creates a row of a hand-written table. A missing required value is an error. */
    public static FactRow ofTable(Place place) {
        return new FactRow(place, true);
    }

    /** Creates a row from a tool's output. Values may be missing, because a tool does not know everything. */
    public static FactRow ofTool(Place place) {
        return new FactRow(place, false);
    }

    /** Sets a column's value, unless the text is blank or the column already has a value. */
    public FactRow with(Column column, Place at, String text) {
        if (!text.isBlank()) {
            facts.putIfAbsent(column, new Scalar(at, text.strip()));
        }
        return this;
    }

    public FactRow with(Column column, String text) {
        return with(column, place, text);
    }

    /** Sets a column's value and marks it as inferred rather than stated. */
    void guess(Column column, String text) {
        with(column, text);
        guesses.add(column);
    }

    boolean isGuessed(Column column) {
        return guesses.contains(column);
    }

    public FactRow label(String key, Place at, String text) {
        if (!text.isBlank()) {
            labels.putIfAbsent(key, new Scalar(at, text.strip()));
        }
        return this;
    }

    /**
     * Returns a copy of this row for a single host. It is used when the {@code nodes} cell lists host names instead of
     * a count.
     */
    public FactRow ofHost(String host) {
        FactRow row = new FactRow(place, ofTable);
        row.facts.putAll(facts);
        row.labels.putAll(labels);
        row.guesses.addAll(guesses);
        row.facts.remove(Column.NODES);
        return row.with(host.matches("[\\d.]+") ? Column.ADDRESS : Column.HOST, host);
    }

    /** Returns the column's value; an empty string if it has none. */
    public String text(Column column) {
        return fact(column).map(Scalar::text).orElse("");
    }

    Optional<Scalar> fact(Column column) {
        return Optional.ofNullable(facts.get(column));
    }

    Map<String, Scalar> labels() {
        return labels;
    }

    Place place() {
        return place;
    }

    boolean isOfTable() {
        return ofTable;
    }

    /** Returns whether the row describes a single node rather than a count of nodes. */
    boolean isHost() {
        return facts.containsKey(Column.HOST) || facts.containsKey(Column.ADDRESS);
    }

    void copy(Column column, Facts to, String key) {
        fact(column).ifPresent(fact -> to.add(key, fact));
    }
}
