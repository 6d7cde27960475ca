package io.convoy.inventory.importer.table;

import io.convoy.inventory.importer.merge.Column;
import io.convoy.inventory.importer.merge.EnvironmentNames;
import io.convoy.inventory.importer.merge.FactCollector;
import io.convoy.inventory.importer.merge.SourceMapping;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceLocation;
import io.convoy.inventory.importer.syntax.TableColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Imports clusters from CSV and XLSX tables, in which each row describes either one host or a group of identical nodes.
 */
public final class TableReader {

    private final FactCollector collector;
    private final ProblemCollector problems;
    private final SourceMapping mapping;

    private TableReader(FactCollector collector) {
        this.collector = collector;
        this.problems = collector.problems();
        this.mapping = collector.mapping();
    }

    /** Reads a CSV text with any supported separator. */
    public static void readCsv(String text, FactCollector collector) {
        new TableReader(collector)
                .readTable(CsvTableParser.read(text, TableReader::isInventoryColumn, collector.problems()));
    }

    /** Returns whether a line near the start of the text has at least two recognised column names. */
    public static boolean hasKnownColumns(String text) {
        return CsvTableParser.hasKnownColumns(text, TableReader::isInventoryColumn);
    }

    /** Returns whether most lines split into the same number of cells, regardless of their content. */
    public static boolean looksLikeTable(String text) {
        return CsvTableParser.hasConsistentSeparator(text);
    }

    /** Returns whether the file is a ZIP archive that contains an XLSX workbook. */
    public static boolean isWorkbook(byte[] file) {
        return ZipParts.isWorkbook(file);
    }

    /** Reads those sheets of an XLSX workbook that describe clusters. */
    public static void readWorkbook(byte[] file, FactCollector collector) {
        TableReader reader = new TableReader(collector);
        Workbook.readSheets(
                file,
                "clusters",
                sheet -> TableLayout.hasKnownHeader(sheet.lines(), reader::isKnownColumn),
                reader::readTable,
                collector.problems());
    }

    private static boolean isInventoryColumn(String header) {
        return Column.findByHeader(header).isPresent();
    }

    private boolean isKnownColumn(String header) {
        return isInventoryColumn(header) || mapping.findColumnTarget(header).isPresent();
    }

    private void readTable(Table table) {
        TableLayout layout =
                TableLayout.detect(table.lines(), this::isKnownColumn, problems).applyUnitsRow(problems);
        List<TableRow> rows = extractDataRows(layout, table);
        checkEmptyHeaders(layout.header(), rows);
        TableHeader header = readHeader(layout.header(), rows);
        problems.throwIfAny();
        if (rows.isEmpty()) {
            throw problems.addAndReject(
                    problems.rootLocation(layout.header().number(), 1),
                    "There is a header and no row: no cluster is described");
        }
        RowReader reader = new RowReader(header, AmountParser.of(table, header, problems.notes()), problems, collector);
        rows.forEach(reader::readRow);
        reader.describeLabels().forEach(line -> problems.notes().addLabelSummary(problems.rootLocation(1, 1), line));
    }

    /** Guesses columns only if the header does not suffice as it is written, so that a complete table keeps its labels. */
    private TableHeader readHeader(TableLine line, List<TableRow> rows) {
        ProblemCollector trial = new ProblemCollector();
        TableHeader asWritten = readAndCheckHeader(line, rows, mapping, trial);
        asWritten.checkMapping(mapping, problems);
        boolean guess = trial.count() > 0
                || !Column.listMissing(asWritten.columns().keySet(), mapping).isEmpty();
        List<TableColumn> columns = MappingProposal.listColumns(line, rows, mapping, guess);
        columns.forEach(problems.notes()::addColumn);
        if (guess) {
            problems.setAdvice(MappingProposal.propose(line, rows, mapping));
        }
        return readAndCheckHeader(line, rows, MappingProposal.applyGuesses(line, columns, mapping, problems), problems);
    }

    private static TableHeader readAndCheckHeader(
            TableLine line, List<TableRow> rows, SourceMapping mapping, ProblemCollector problems) {
        TableHeader header = TableHeader.read(line, mapping, problems);
        header.checkColumns(mapping, problems);
        checkEnvironment(header, rows, problems);
        return header;
    }

    private List<TableRow> extractDataRows(TableLayout layout, Table sheet) {
        List<TableRow> rows = new ArrayList<>();
        SourceLocation tableLocation = problems.rootLocation(1, 1);
        int columnCount = layout.header().cells().size();
        String environment = layout.titles().stream()
                .map(title -> findEnvironment(title.soleCellText()))
                .reduce(findEnvironment(sheet.name()), (previous, title) -> title.isEmpty() ? previous : title);
        for (TableLine rawLine : layout.body()) {
            SourceLocation location = tableLocation.child(rawLine.number(), 1, String.valueOf(rows.size()));
            TableLine line = rawLine.fitToWidth(columnCount);
            if (layout.skipIfWithoutData(line, problems)) {
                continue;
            }
            if (isNote(line.soleCellText())) {
                String heading = findEnvironment(line.soleCellText());
                environment = heading.isEmpty() ? environment : heading;
                problems.notes().addIgnored(location, "this row is a note");
            } else if (line.cells().size() != columnCount) {
                problems.add(
                        location,
                        "This row has " + line.cells().size() + " cells and the header " + columnCount
                                + ": put a cell that holds the separator in double quotes");
            } else {
                rows.add(new TableRow(location, line.cells(), environment));
            }
        }
        return rows;
    }

    private static String findEnvironment(String heading) {
        return EnvironmentNames.findBySynonym(heading)
                .or(() -> EnvironmentNames.findInName(heading))
                .orElse("");
    }

    /** Returns whether a row's only cell is a phrase, an environment heading or a total. Any other word may be a cluster whose other cells are missing. */
    private static boolean isNote(String cell) {
        return !cell.isEmpty()
                && (cell.contains(" ") || !findEnvironment(cell).isEmpty() || TotalRowDetector.isTotalLabel(cell));
    }

    /**
     * Reports filled cells in columns without a header, so that their data is not lost. Empty columns, which
     * spreadsheets often export, are ignored.
     */
    private void checkEmptyHeaders(TableLine header, List<TableRow> rows) {
        IntStream.range(0, header.cells().size())
                .filter(index -> header.cells().get(index).isEmpty())
                .filter(index -> !isRowNumberColumn(index, rows))
                .forEach(index -> rows.stream()
                        .filter(row -> !row.cells().get(index).isEmpty())
                        .findFirst()
                        .ifPresent(row -> problems.add(
                                row.locateCell(index, ""),
                                "This cell stands in a column without a header: give it one")));
    }

    /** Returns whether the column only numbers the rows, from 0 as pandas does or from 1 as spreadsheets do. */
    private static boolean isRowNumberColumn(int index, List<TableRow> rows) {
        return rows.size() > 1
                && IntStream.range(0, rows.size())
                        .allMatch(i -> rows.get(i).cells().get(index).equals(String.valueOf(i))
                                || rows.get(i).cells().get(index).equals(String.valueOf(i + 1)));
    }

    /**
     * Reports an unrecognised column whose values are all environment names, such as {@code prod} or {@code staging}.
     * If it were imported as a mere label, the clusters would have no environment, and staging clusters would default
     * to production.
     */
    private static void checkEnvironment(TableHeader header, List<TableRow> rows, ProblemCollector problems) {
        if (header.columns().containsKey(Column.ENVIRONMENT)) {
            return;
        }
        header.labels().forEach((label, index) -> {
            if (Column.ENVIRONMENT.resemblesHeader(label)) {
                return;
            }
            List<String> values = rows.stream()
                    .map(row -> row.cells().get(index))
                    .filter(cell -> !cell.isEmpty())
                    .toList();
            if (!values.isEmpty()
                    && values.stream().allMatch(cell -> EnvironmentNames.findBySynonym(cell)
                            .isPresent())) {
                header.reportLikelyTypo(label, Column.ENVIRONMENT, problems);
            }
        });
    }
}
