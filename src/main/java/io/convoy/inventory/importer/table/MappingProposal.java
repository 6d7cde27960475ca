package io.convoy.inventory.importer.table;

import io.convoy.inventory.importer.merge.Column;
import io.convoy.inventory.importer.merge.LabelColumns;
import io.convoy.inventory.importer.merge.MappingAdvice;
import io.convoy.inventory.importer.merge.SourceMapping;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.TableColumn;
import io.convoy.inventory.model.Quoted;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Proposes a mapping file for a table with unrecognised columns, as a starting point for the operator. */
final class MappingProposal {

    private static final int SAMPLE_ROWS = 100;
    private static final int SHOWN_VALUES = 3;

    private MappingProposal() {}

    /**
     * Returns a proposed mapping file, which assigns the table's unrecognised headers to inventory columns, as the
     * remedy of the import's refusal. Returns an empty string if there is nothing to propose.
     */
    static String propose(TableLine header, List<TableRow> rows, SourceMapping mapping) {
        Map<String, String> columns = new LinkedHashMap<>();
        Set<Column> assignedColumns = EnumSet.noneOf(Column.class);
        for (TableColumn column : listColumns(header, rows, mapping, true)) {
            Column.findByHeader(column.target()).ifPresent(assignedColumns::add);
            if (mapping.findColumnTarget(column.header()).isPresent()
                    || Column.findByHeader(column.header()).isEmpty()) {
                columns.put(column.header(), column.target());
            }
        }
        // A datacenter is named after its region.
        Map<Column, String> values = Column.listMissing(assignedColumns, mapping).stream()
                .filter(column -> column != Column.DATACENTER)
                .collect(Collectors.toMap(column -> column, MappingAdvice::placeholderFor));
        return columns.isEmpty() && values.isEmpty() ? "" : MappingAdvice.format(mapping, columns, Map.of(), values);
    }

    /**
     * Returns the table's columns that have a header, each with what it is imported as. The mapping file decides that
     * first; otherwise a header that names an inventory column is imported as that column.
     *
     * @param guess whether to guess an inventory column for each unrecognised header, instead of importing it as a
     *     label
     */
    static List<TableColumn> listColumns(TableLine header, List<TableRow> rows, SourceMapping mapping, boolean guess) {
        Set<Column> assignedColumns = EnumSet.noneOf(Column.class);
        header.cells().forEach(name -> Column.findByHeader(
                        mapping.findColumnTarget(name).orElse(name))
                .ifPresent(assignedColumns::add));
        Map<String, List<String>> cellsByHeader = new LinkedHashMap<>();
        for (int i = 0; i < header.cells().size(); i++) {
            cellsByHeader.putIfAbsent(header.cells().get(i), sampleCells(i, rows));
        }
        cellsByHeader.remove("");
        Map<String, List<String>> unrecognised = new LinkedHashMap<>(guess ? cellsByHeader : Map.of());
        unrecognised
                .keySet()
                .removeIf(name -> findStatedTarget(header, name, mapping).isPresent()
                        || !TableHeader.stripLabelPrefix(name).equals(name));
        Map<String, Column> guesses = ColumnGuesser.guessColumns(unrecognised, assignedColumns);
        return cellsByHeader.entrySet().stream()
                .map(column -> new TableColumn(
                        column.getKey(),
                        findStatedTarget(header, column.getKey(), mapping)
                                .or(() -> Optional.ofNullable(guesses.get(column.getKey()))
                                        .map(Column::header))
                                .orElse(SourceMapping.LABEL),
                        column.getValue().stream()
                                .distinct()
                                .limit(SHOWN_VALUES)
                                .toList()))
                .toList();
    }

    private static Optional<String> findStatedTarget(TableLine header, String name, SourceMapping mapping) {
        return mapping.findColumnTarget(name)
                .or(() -> Column.findByHeader(name).map(Column::header))
                .or(() -> TableHeader.hasCloserHeader(header, name, mapping)
                        ? Optional.of(SourceMapping.LABEL)
                        : LabelColumns.findColumnName(name));
    }

    private static List<String> sampleCells(int index, List<TableRow> rows) {
        return rows.stream()
                .limit(SAMPLE_ROWS)
                .map(row -> row.cells().get(index))
                .filter(cell -> !cell.isEmpty() && !CellCleaner.isPlaceholder(cell))
                .toList();
    }

    /** Returns the mapping with the guessed columns added, and notes each guess. */
    static SourceMapping applyGuesses(
            TableLine header, List<TableColumn> columns, SourceMapping mapping, ProblemCollector problems) {
        SourceMapping extended = mapping;
        for (TableColumn column : columns) {
            if (Column.findByHeader(column.target()).isPresent()
                    && Column.findByHeader(column.header()).isEmpty()
                    && mapping.findColumnTarget(column.header()).isEmpty()) {
                extended = extended.withColumn(column.header(), column.target());
                problems.notes()
                        .addGuess(
                                problems.rootLocation(header.number(), 1),
                                "column " + Quoted.of(column.header()) + " was read as " + column.target()
                                        + "; if it is not, call it " + Quoted.of("label:" + column.header()));
            }
        }
        return extended;
    }
}
