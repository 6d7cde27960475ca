package io.convoy.inventory.table;

import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.EnvironmentWords;
import io.convoy.inventory.gathering.Gathering;
import io.convoy.inventory.gathering.SourceMapping;
import io.convoy.inventory.model.Quoted;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Reads tables that have one row for each group of identical nodes, or for each host. */
public final class TableReader {

    private final Gathering gathering;
    private final Problems problems;
    private final SourceMapping mapping;

    private TableReader(Gathering gathering) {
        this.gathering = gathering;
        this.problems = gathering.problems();
        this.mapping = gathering.mapping();
    }

    /** Reads a CSV text with any supported separator. */
    public static void csv(String text, Gathering gathering) {
        new TableReader(gathering).read(CsvText.read(text, gathering.problems()));
    }

    /** Returns whether a line near the start of the text has at least two recognised column names. */
    public static boolean knows(String text) {
        return CsvText.hasKnownColumns(text);
    }

    /** Returns whether most lines split into the same number of cells, regardless of their content. */
    public static boolean looksLikeOne(String text) {
        return CsvText.isSeparated(text);
    }

    /** Returns whether the file is a ZIP archive that contains an XLSX workbook. */
    public static boolean isWorkbook(byte[] file) {
        return ZipParts.isWorkbook(file);
    }

    /** Reads those sheets of an XLSX workbook that describe clusters. */
    public static void workbook(byte[] file, Gathering gathering) {
        Problems problems = gathering.problems();
        String name = problems.root(1, 1).file();
        List<Table> sheets = Workbook.read(file, problems).stream()
                .filter(sheet -> sheet.lines().stream().anyMatch(line -> line.filled() > 1))
                .toList();
        if (sheets.isEmpty()) {
            throw problems.refusal(problems.root(1, 1), "No sheet of the workbook has a table");
        }
        List<Table> known = sheets.stream()
                .filter(sheet -> TableLayout.isKnown(sheet.lines(), gathering.mapping()))
                .toList();
        for (Table sheet : known.isEmpty() ? sheets.subList(0, 1) : known) {
            String part = sheets.size() == 1 ? "" : "sheet " + sheet.name();
            problems.reading(name.isEmpty() || part.isEmpty() ? name + part : name + ", " + part);
            new TableReader(gathering).read(sheet);
        }
        problems.reading(name);
        sheets.stream()
                .filter(sheet -> !known.isEmpty() && !known.contains(sheet))
                .forEach(sheet -> problems.notes()
                        .left(problems.root(1, 1), "sheet '" + sheet.name() + "' has no columns of clusters"));
    }

    void read(Table table) {
        TableLayout layout = TableLayout.of(table.lines(), mapping, problems);
        TableHeader header = TableHeader.read(layout.header(), mapping, problems);
        List<TableRow> rows = rows(layout, table);
        checkEmptyHeaders(layout.header(), rows);
        header.check(mapping, problems);
        checkEnvironment(header, rows);
        if (problems.count() > 0) {
            problems.advise(MappingProposal.of(layout.header(), rows, mapping));
            throw problems.refusal();
        }
        if (rows.isEmpty()) {
            throw problems.refusal(
                    problems.root(layout.header().number(), 1),
                    "There is a header and no row: no cluster is described");
        }
        RowReader reader = new RowReader(header, Amounts.of(table, header, problems.notes()), problems, gathering);
        rows.forEach(reader::read);
    }

    private List<TableRow> rows(TableLayout layout, Table sheet) {
        List<TableRow> rows = new ArrayList<>();
        Place table = problems.root(1, 1);
        int columns = layout.header().cells().size();
        String environment = layout.titles().stream()
                .map(title -> environment(title.alone()))
                .reduce(environment(sheet.name()), (before, title) -> title.isEmpty() ? before : title);
        for (TableLine written : layout.body()) {
            Place place = table.child(written.number(), 1, String.valueOf(rows.size()));
            TableLine line = written.fitted(columns);
            if (line.isBlank()) {
                continue;
            }
            if (line.cells().equals(layout.header().cells())) {
                problems.notes().left(place, "this row repeats the header");
            } else if (line.isComment()) {
                problems.notes().left(place, "this row is a comment");
            } else if (!line.alone().isEmpty()) {
                String heading = environment(line.alone());
                environment = heading.isEmpty() ? environment : heading;
                leaveOut(line.alone(), heading, place);
            } else if (line.cells().size() != columns) {
                problems.add(
                        place,
                        "This row has " + line.cells().size() + " cells and the header " + columns
                                + ": put a cell that holds the separator in double quotes");
            } else {
                rows.add(new TableRow(place, line.cells(), environment));
            }
        }
        return rows;
    }

    private static String environment(String heading) {
        return EnvironmentWords.of(heading)
                .or(() -> EnvironmentWords.in(heading))
                .orElse("");
    }

    /**
     * Skips a row with one filled cell if it looks like a note, a heading or a total. Any other single word may be an
     * incomplete cluster row and is reported.
     */
    private void leaveOut(String alone, String environment, Place place) {
        if (alone.contains(" ") || !environment.isEmpty() || Totals.says(alone)) {
            problems.notes().left(place, "this row is a note");
        } else {
            problems.add(
                    place,
                    "Only one cell of this row is filled, with " + Quoted.of(alone)
                            + ": complete the row, or remove it");
        }
    }

    /**
     * Reports filled cells in columns without a header, so that their data is not lost. Empty columns, which
     * spreadsheets often export, are ignored.
     */
    private void checkEmptyHeaders(TableLine header, List<TableRow> rows) {
        IntStream.range(0, header.cells().size())
                .filter(index -> header.cells().get(index).isEmpty())
                .filter(index -> !countsRows(index, rows))
                .forEach(index -> rows.stream()
                        .filter(row -> !row.cells().get(index).isEmpty())
                        .findFirst()
                        .ifPresent(row -> problems.add(
                                row.cell(index, ""), "This cell stands in a column without a header: give it one")));
    }

    /** Returns whether the column only numbers the rows, from 0 as pandas does or from 1 as spreadsheets do. */
    private static boolean countsRows(int index, List<TableRow> rows) {
        return rows.size() > 1
                && IntStream.range(0, rows.size())
                        .allMatch(i -> rows.get(i).cells().get(index).equals(String.valueOf(i))
                                || rows.get(i).cells().get(index).equals(String.valueOf(i + 1)));
    }

    /**
     * Reports a label column whose values are all environments. If it went unnoticed, a staging cluster would be
     * treated as production.
     */
    private void checkEnvironment(TableHeader header, List<TableRow> rows) {
        if (header.columns().containsKey(Column.ENVIRONMENT)) {
            return;
        }
        header.labels().forEach((label, index) -> {
            if (Column.ENVIRONMENT.isMeantBy(label)) {
                return;
            }
            List<String> said = rows.stream()
                    .map(row -> row.cells().get(index))
                    .filter(cell -> !cell.isEmpty())
                    .toList();
            if (!said.isEmpty()
                    && said.stream().allMatch(cell -> EnvironmentWords.of(cell).isPresent())) {
                header.reportSlip(label, Column.ENVIRONMENT, problems);
            }
        });
    }
}
