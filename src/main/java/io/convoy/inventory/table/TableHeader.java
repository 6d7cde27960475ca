package io.convoy.inventory.table;

import io.convoy.inventory.file.NearestWord;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.SourceMapping;
import io.convoy.inventory.model.Quoted;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The interpretation of a table's header row.
 *
 * @param columns the index of each recognised column
 * @param labels the index of each other column, by its header
 */
record TableHeader(TableLine line, Map<Column, Integer> columns, Map<String, Integer> labels) {

    /** The header prefix that forces a column to be read as a label. */
    private static final String LABEL = "label:";

    static TableHeader read(TableLine line, SourceMapping mapping, Problems problems) {
        TableHeader header = new TableHeader(line, new EnumMap<>(Column.class), new LinkedHashMap<>());
        for (int i = 0; i < line.cells().size(); i++) {
            header.read(i, mapping, problems);
        }
        return header;
    }

    private void read(int index, SourceMapping mapping, Problems problems) {
        String name = line.cells().get(index);
        Optional<String> mapped = mapping.column(name);
        if (name.isEmpty() || mapped.filter(SourceMapping.IGNORE::equals).isPresent()) {
            return;
        }
        Optional<Column> column = mapped.isPresent() ? mapped.flatMap(Column::of) : Column.of(name);
        String label = mapped.isPresent() ? LABEL + name : name;
        Integer earlier = column.isPresent()
                ? columns.putIfAbsent(column.get(), index)
                : labels.putIfAbsent(label.replaceAll("\\s+", " "), index);
        if (earlier != null) {
            problems.add(place(index, problems), "Column " + Quoted.of(name) + " comes twice: keep one of them");
        }
    }

    /** Reports required columns that are missing, and labels that look like misspelled columns. */
    void check(SourceMapping mapping, Problems problems) {
        Column.REQUIRED.stream()
                .filter(column -> !columns.containsKey(column))
                .filter(column -> mapping.value(column).isEmpty())
                .filter(column -> column != Column.NODES || !isOfHosts())
                .filter(column -> column != Column.DATACENTER || !columns.containsKey(Column.REGION))
                .forEach(column -> reportMissing(column, problems));
        mapping.columns().keySet().stream()
                .filter(known -> line.cells().stream().noneMatch(known::equalsIgnoreCase))
                .forEach(known -> reportUnmapped(known, mapping, problems));
        labels.keySet().forEach(label -> Column.meantBy(label, columns.keySet()).ifPresent(column -> {
            if (column != Column.ENVIRONMENT && column.hasSynonym(label)) {
                noteLabel(label, column, problems);
            } else {
                reportSlip(label, column, problems);
            }
        }));
    }

    private void noteLabel(String label, Column similar, Problems problems) {
        problems.notes()
                .guessed(
                        place(labels.getOrDefault(label, 0), problems),
                        "column " + Quoted.of(label) + " was read as a label; if it is the " + similar.header()
                                + ", call it '" + similar.header() + "'");
    }

    /**
     * Reports a mapped header that the table lacks, but only if the table has a very similar one. Otherwise the entry
     * may be meant for another table.
     */
    private void reportUnmapped(String known, SourceMapping mapping, Problems problems) {
        List<String> others = line.cells().stream()
                .filter(cell -> !cell.isEmpty() && mapping.column(cell).isEmpty())
                .toList();
        NearestWord.to(known, others)
                .filter(near -> NearestWord.distance(near, known) <= 2)
                .ifPresent(near -> problems.add(
                        problems.root(line.number(), 1),
                        "The mapping has a column " + Quoted.of(known) + " and the table has none: did you mean "
                                + Quoted.of(near) + "?"));
    }

    boolean isOfHosts() {
        return columns.containsKey(Column.HOST) || columns.containsKey(Column.ADDRESS);
    }

    private void reportMissing(Column column, Problems problems) {
        Optional<String> similar =
                labels.keySet().stream().filter(column::isMeantBy).findFirst();
        String advice = similar.map(label -> ": is it '" + label + "'?").orElse("");
        problems.add(problems.root(line.number(), 1), "The header has no column '" + column.header() + "'" + advice);
    }

    /**
     * Reports a label that is probably a misspelled column. If the environment column went unnoticed, a staging cluster
     * would be treated as production.
     */
    void reportSlip(String label, Column meant, Problems problems) {
        if (!label.startsWith(LABEL)) {
            problems.add(
                    place(labels.getOrDefault(label, 0), problems),
                    "Unknown column " + Quoted.of(label) + ": did you mean '" + meant.header()
                            + "'? A label is written " + Quoted.of(LABEL + label));
        }
    }

    private Place place(int index, Problems problems) {
        return problems.root(line.number(), index + 1);
    }

    static String labelOf(String header) {
        return header.startsWith(LABEL) ? header.substring(LABEL.length()) : header;
    }
}
