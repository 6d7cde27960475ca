package io.convoy.inventory.importer.table;

import io.convoy.inventory.importer.syntax.ProblemCollector;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The division of a table into titles, header and body. Hand-written tables often have titles above the header, and
 * group headings that span several columns.
 *
 * @param header the header line, with its empty cells filled from the line above
 * @param titles the lines above the header
 * @param body the lines below the header
 */
record TableLayout(TableLine header, List<TableLine> titles, List<TableLine> body) {

    private static final int SAMPLE_LINES = 40;
    private static final int MAX_COLUMNS = 1000;
    private static final Pattern SIZE_UNIT = Pattern.compile("(?i)[(\\[]?(?:in )?([KMGTP]i?B)[)\\]]?");
    private static final Pattern OTHER_UNIT = Pattern.compile("(?i)[(\\[]?(-|%|count|number|text|date|)[)\\]]?");

    /**
     * The minimum number of recognised column names in a line that is taken as the table's header. One is not enough,
     * because a title above the table may contain such a word.
     */
    private static final int MIN_KNOWN_COLUMNS = 2;

    static TableLayout detect(List<TableLine> lines, Predicate<String> isKnownColumn, ProblemCollector problems) {
        int headerIndex = findHeaderIndex(lines, isKnownColumn);
        if (lines.get(headerIndex).countFilledCells() > MAX_COLUMNS) {
            throw problems.addAndReject(
                    problems.rootLocation(lines.get(headerIndex).number(), 1),
                    "This table has more than " + MAX_COLUMNS + " columns");
        }
        List<TableLine> titleLines = lines.subList(0, headerIndex).stream()
                .filter(line -> !line.isBlank())
                .toList();
        TableLine headerLine = lines.get(headerIndex);
        if (!titleLines.isEmpty() && isGroupHeader(titleLines.get(titleLines.size() - 1), headerLine)) {
            headerLine = mergeHeaderLines(titleLines.get(titleLines.size() - 1), headerLine);
            titleLines = titleLines.subList(0, titleLines.size() - 1);
        }
        titleLines.forEach(line -> problems.notes()
                .addIgnored(problems.rootLocation(line.number(), 1), "this row stands above the header"));
        return new TableLayout(headerLine, titleLines, lines.subList(headerIndex + 1, lines.size()));
    }

    /** Returns whether a line of the body is blank, a comment or the header again. The last two are noted. */
    boolean skipIfWithoutData(TableLine line, ProblemCollector problems) {
        if (line.isBlank()) {
            return true;
        }
        boolean repeatsHeader = line.hasSameCells(header);
        if (repeatsHeader || line.isComment()) {
            problems.notes()
                    .addIgnored(
                            problems.rootLocation(line.number(), 1),
                            repeatsHeader ? "this row repeats the header" : "this row is a comment");
            return true;
        }
        return false;
    }

    /** Drops a row of units below the header. The unit of a size is added to each bare number in its column. */
    TableLayout applyUnitsRow(ProblemCollector problems) {
        if (body.isEmpty()
                || body.get(0).isBlank()
                || !body.get(0).cells().stream()
                        .allMatch(SIZE_UNIT.asMatchPredicate().or(OTHER_UNIT.asMatchPredicate()))) {
            return this;
        }
        TableLine units = body.get(0);
        problems.notes().addIgnored(problems.rootLocation(units.number(), 1), "this row gives the columns' units");
        return new TableLayout(
                header,
                titles,
                body.stream().skip(1).map(line -> appendUnits(line, units)).toList());
    }

    private static TableLine appendUnits(TableLine line, TableLine units) {
        List<String> cells = new ArrayList<>(line.cells());
        for (int i = 0; i < Math.min(cells.size(), units.cells().size()); i++) {
            Matcher unit = SIZE_UNIT.matcher(units.cells().get(i));
            if (unit.matches() && cells.get(i).matches("[~\\d.,' ]+")) {
                cells.set(i, cells.get(i) + " " + unit.group(1));
            }
        }
        return new TableLine(line.number(), cells);
    }

    private static int findHeaderIndex(List<TableLine> lines, Predicate<String> isKnownColumn) {
        int bestIndex = -1;
        long maxKnown = MIN_KNOWN_COLUMNS - 1L;
        for (int i = 0; i < Math.min(lines.size(), SAMPLE_LINES); i++) {
            long knownCount = countKnownColumns(lines.get(i), isKnownColumn);
            bestIndex = knownCount > maxKnown ? i : bestIndex;
            maxKnown = Math.max(maxKnown, knownCount);
        }
        return bestIndex < 0 ? findFirstMultiCellLine(lines) : bestIndex;
    }

    private static long countKnownColumns(TableLine line, Predicate<String> isKnownColumn) {
        return line.cells().stream().limit(MAX_COLUMNS).filter(isKnownColumn).count();
    }

    /** Returns whether any line has enough recognised column names to be a header. */
    static boolean hasKnownHeader(List<TableLine> lines, Predicate<String> isKnownColumn) {
        return lines.stream()
                .limit(SAMPLE_LINES)
                .anyMatch(line -> countKnownColumns(line, isKnownColumn) >= MIN_KNOWN_COLUMNS);
    }

    /**
     * Returns the index of the first line with more than one cell. It serves as the header if no line has recognised
     * column names.
     */
    private static int findFirstMultiCellLine(List<TableLine> lines) {
        for (int i = 0; i < Math.min(lines.size(), SAMPLE_LINES); i++) {
            if (lines.get(i).countFilledCells() > 1) {
                return i;
            }
        }
        return 0;
    }

    /**
     * Returns whether the line directly above the header is part of it, because it has text where the header's cells
     * are empty. Spreadsheets export vertically merged header cells that way.
     */
    private static boolean isGroupHeader(TableLine lineAbove, TableLine header) {
        boolean adjacent = lineAbove.number() + 1 == header.number() && lineAbove.countFilledCells() > 1;
        return adjacent && mergeHeaderLines(lineAbove, header).countFilledCells() > header.countFilledCells();
    }

    private static TableLine mergeHeaderLines(TableLine lineAbove, TableLine header) {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < header.cells().size(); i++) {
            String headerCell = header.cells().get(i);
            String cellAbove = i < lineAbove.cells().size() ? lineAbove.cells().get(i) : "";
            cells.add(headerCell.isEmpty() ? cellAbove : headerCell);
        }
        return new TableLine(header.number(), cells);
    }
}
