package io.convoy.inventory.table;

import io.convoy.inventory.file.Problems;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.SourceMapping;
import java.util.ArrayList;
import java.util.List;

/**
 * The division of a table into titles, header and body. Hand-written tables often have titles above the header, and
 * group headings that span several columns.
 *
 * @param header the header line, with its empty cells filled from the line above
 * @param titles the lines above the header
 * @param body the lines below the header
 */
record TableLayout(TableLine header, List<TableLine> titles, List<TableLine> body) {

    private static final int LINES_LOOKED_AT = 40;
    private static final int MOST_COLUMNS = 1000;

    /** The number of recognised column names that make a line a header. A single one may occur in any title. */
    private static final int FEWEST_KNOWN = 2;

    static TableLayout of(List<TableLine> lines, SourceMapping mapping, Problems problems) {
        int header = headerOf(lines, mapping);
        if (lines.get(header).filled() > MOST_COLUMNS) {
            throw problems.refusal(
                    problems.root(lines.get(header).number(), 1),
                    "This table has more than " + MOST_COLUMNS + " columns");
        }
        List<TableLine> above = lines.subList(0, header).stream()
                .filter(line -> !line.isBlank())
                .toList();
        TableLine whole = lines.get(header);
        if (!above.isEmpty() && isGroups(above.get(above.size() - 1), whole)) {
            whole = joined(above.get(above.size() - 1), whole);
            above = above.subList(0, above.size() - 1);
        }
        above.forEach(
                line -> problems.notes().left(problems.root(line.number(), 1), "this row stands above the header"));
        return new TableLayout(whole, above, lines.subList(header + 1, lines.size()));
    }

    private static int headerOf(List<TableLine> lines, SourceMapping mapping) {
        int best = -1;
        long most = FEWEST_KNOWN - 1L;
        for (int i = 0; i < Math.min(lines.size(), LINES_LOOKED_AT); i++) {
            long known = known(lines.get(i), mapping);
            best = known > most ? i : best;
            most = Math.max(most, known);
        }
        return best < 0 ? firstWithCells(lines) : best;
    }

    private static long known(TableLine line, SourceMapping mapping) {
        return line.cells().stream()
                .limit(MOST_COLUMNS)
                .filter(cell ->
                        Column.of(cell).isPresent() || mapping.column(cell).isPresent())
                .count();
    }

    /** Returns whether any line has enough recognised column names to be a header. */
    static boolean isKnown(List<TableLine> lines, SourceMapping mapping) {
        return lines.stream().limit(LINES_LOOKED_AT).anyMatch(line -> known(line, mapping) >= FEWEST_KNOWN);
    }

    /**
     * Returns the index of the first line with more than one cell. It serves as the header if no line has recognised
     * column names.
     */
    private static int firstWithCells(List<TableLine> lines) {
        for (int i = 0; i < Math.min(lines.size(), LINES_LOOKED_AT); i++) {
            if (lines.get(i).filled() > 1) {
                return i;
            }
        }
        return 0;
    }

    /**
     * Returns whether the line above fills empty cells of the header, which is how vertically merged header cells are
     * exported.
     */
    private static boolean isGroups(TableLine above, TableLine header) {
        boolean adjacent = above.number() + 1 == header.number() && above.filled() > 1;
        return adjacent && joined(above, header).filled() > header.filled();
    }

    private static TableLine joined(TableLine above, TableLine header) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < header.cells().size(); i++) {
            String own = header.cells().get(i);
            String upper = i < above.cells().size() ? above.cells().get(i) : "";
            cells.add(own.isEmpty() ? upper : own);
        }
        return new TableLine(header.number(), cells);
    }
}
