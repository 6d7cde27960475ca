package io.convoy.inventory.table;

import io.convoy.inventory.file.YamlText;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.SourceMapping;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Proposes a mapping file for a table with unrecognised columns, as a starting point for the operator. */
final class MappingProposal {

    private static final int ROWS_LOOKED_AT = 100;

    private MappingProposal() {}

    /** Returns the advice to append to the problem summary; an empty string if all columns are already recognised. */
    static String of(TableLine header, List<TableRow> rows, SourceMapping mapping) {
        Map<String, String> columns = new LinkedHashMap<>();
        Set<Column> taken = EnumSet.noneOf(Column.class);
        header.cells()
                .forEach(name -> Column.of(mapping.column(name).orElse(name)).ifPresent(taken::add));
        for (int i = 0; i < header.cells().size(); i++) {
            String name = header.cells().get(i);
            if (!name.isEmpty()
                    && mapping.column(name).isEmpty()
                    && Column.of(name).isEmpty()) {
                columns.put(name, guess(name, i, rows, taken));
            } else if (!name.isEmpty()) {
                mapping.column(name).ifPresent(known -> columns.put(name, known));
            }
        }
        return columns.isEmpty() ? "" : text(columns, missing(taken, mapping));
    }

    private static String guess(String name, int index, List<TableRow> rows, Set<Column> taken) {
        List<String> cells = rows.stream()
                .limit(ROWS_LOOKED_AT)
                .map(row -> row.cells().get(index))
                .filter(cell -> !cell.isEmpty())
                .toList();
        return ColumnGuess.of(name, cells, taken)
                .map(column -> {
                    taken.add(column);
                    return column.header();
                })
                .orElse(SourceMapping.LABEL);
    }

    private static List<String> missing(Set<Column> taken, SourceMapping mapping) {
        boolean ofHosts = taken.contains(Column.HOST) || taken.contains(Column.ADDRESS);
        return Column.REQUIRED.stream()
                .filter(column ->
                        !taken.contains(column) && mapping.value(column).isEmpty())
                .filter(column -> column != Column.NODES || !ofHosts)
                .filter(column -> column != Column.DATACENTER || !taken.contains(Column.REGION))
                .map(Column::header)
                .toList();
    }

    private static String text(Map<String, String> columns, List<String> missing) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("apiVersion", "convoy/v1");
        tree.put("kind", "Mapping");
        tree.put("columns", columns);
        String values = missing.isEmpty()
                ? ""
                : "# values for every row that no column gives; to be completed: " + String.join(", ", missing)
                        + "\nvalues: {}\n";
        return ". A mapping explains unrecognised columns. This one is a proposal: correct it, save it, and import"
                + " with it (--mapping FILE)\n\n" + YamlText.of(tree) + values;
    }
}
