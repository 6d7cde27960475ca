package io.convoy.inventory.table;

import io.convoy.inventory.file.ImportNotes;
import io.convoy.inventory.file.ProblemCollector;
import io.convoy.inventory.file.SourceLocation;
import io.convoy.inventory.gathering.ClusterKindDetector;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.NameMeaning;
import io.convoy.inventory.model.Quoted;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts the rows of one imported table of clusters to {@link FactRow}s, which hold a row's values (facts) by
 * inventory column, independently of the file format. A row may inherit values from the previous row.
 */
final class RowReader {

    /** Matches a host name in the {@code nodes} column, where some tables list names instead of a count. */
    private static final Pattern HOST_NAME = Pattern.compile("(?=.*[A-Za-z.])[\\w.-]{2,}");

    private final TableHeader header;
    private final AmountParser amountParser;
    private final CellCleaner cellCleaner;
    private final FactCollector collector;
    private final ProblemCollector problems;
    private final ImportNotes notes;
    private Optional<FactRow> previousRow = Optional.empty();

    RowReader(TableHeader header, AmountParser amountParser, ProblemCollector problems, FactCollector collector) {
        this.header = header;
        this.amountParser = amountParser;
        this.cellCleaner = new CellCleaner(problems);
        this.collector = collector;
        this.problems = problems;
        this.notes = problems.notes();
    }

    void readRow(TableRow row) {
        FactRow facts = FactRow.fromTable(row.location());
        header.columns().forEach((column, index) -> {
            SourceLocation cell = row.locateCell(index, header.line().cells().get(index));
            String value = cellCleaner.readValue(column, cell, row.cells().get(index));
            if (column == Column.KIND && ClusterKindDetector.isController(value)) {
                facts.asController();
            }
            facts.with(column, cell, amountParser.normalizeCell(column, cell, value));
        });
        String kind = facts.getText(Column.KIND);
        if (TotalRowDetector.isTotalRow(facts, row)) {
            notes.addIgnored(row.location(), "this row is a total");
            return;
        }
        NameMeaning role = NameMeaning.ofRoles(readRole(row));
        ClusterKindDetector.describeOtherSoftware(kind)
                .map(reason -> Quoted.of(kind) + " " + reason)
                .or(() -> role.exclusion().map(reason -> "this host: its role " + reason))
                .ifPresentOrElse(
                        note -> notes.addIgnored(row.location(), note),
                        () -> addRow(
                                role.isController() && ClusterKindDetector.isKafka(kind, collector.mapping())
                                        ? facts.asController()
                                        : facts,
                                row));
    }

    /** Returns the cell of the column {@code role} in a table of hosts, or an empty string. */
    private String readRole(TableRow row) {
        return header.labels().entrySet().stream()
                .filter(label -> header.hasHostRows() && label.getKey().matches("(?i)roles?"))
                .map(label -> row.cells().get(label.getValue()))
                .findFirst()
                .orElse("");
    }

    private void addRow(FactRow facts, TableRow row) {
        if (continuesPreviousRow(facts)) {
            previousRow.ifPresent(previous -> inheritFromPreviousRow(previous, facts, row.location()));
        }
        checkFormulas(row);
        if (!row.environment().isEmpty() && !header.columns().containsKey(Column.ENVIRONMENT)) {
            collector.guessValue(
                    facts, Column.ENVIRONMENT, row.environment(), "inferred from the heading or the sheet's name");
        }
        fillDatacenterAndRack(facts, row.location());
        header.labels().forEach((label, index) -> {
            SourceLocation cell = row.locateCell(index, header.line().cells().get(index));
            facts.withLabel(
                    TableHeader.stripLabelPrefix(label),
                    cell,
                    cellCleaner.readValue(cell, row.cells().get(index)));
        });
        previousRow = Optional.of(facts);
        List<String> hosts = List.of(facts.getText(Column.NODES).split("[,;\\s]+"));
        if (hosts.size() > 1
                && hosts.stream().allMatch(host -> HOST_NAME.matcher(host).matches())) {
            hosts.forEach(host -> collector.add(facts.copyForHost(host)));
        } else {
            collector.add(facts);
        }
    }

    private void checkFormulas(TableRow row) {
        header.columns().values().stream()
                .filter(index -> row.cells().get(index).equals(CellCleaner.UNEVALUATED_FORMULA))
                .forEach(index -> problems.add(
                        row.locateCell(index, header.line().cells().get(index)),
                        "The result of this formula is not in the file: open it in a spreadsheet, and save it again"));
    }

    /**
     * Returns whether a row without a cluster name belongs to the previous row's cluster. This occurs when cells are
     * merged vertically, so that only a cluster's first row has its name. It is never assumed in a table with one row
     * per host.
     */
    private boolean continuesPreviousRow(FactRow facts) {
        return !header.hasHostRows()
                && !facts.getText(Column.NODES).isEmpty()
                && Stream.of(Column.CLUSTER, Column.KIND, Column.VERSION)
                        .allMatch(column -> facts.getText(column).isEmpty());
    }

    private void inheritFromPreviousRow(FactRow previous, FactRow facts, SourceLocation location) {
        String cluster = previous.getText(Column.CLUSTER);
        facts.with(Column.CLUSTER, cluster).with(Column.DATACENTER, previous.getText(Column.DATACENTER));
        notes.addGuess(location, "this row names no cluster: it continues " + Quoted.of(cluster));
    }

    /** Supplies defaults for tables that have no datacenter column or no rack column. */
    private void fillDatacenterAndRack(FactRow facts, SourceLocation location) {
        if (!header.columns().containsKey(Column.DATACENTER)) {
            facts.with(Column.DATACENTER, facts.getText(Column.REGION));
            notes.addGuess(location, "no column 'datacenter': each is named after its region");
        }
        if (!header.columns().containsKey(Column.RACK)
                && collector.mapping().findDefault(Column.RACK).isEmpty()) {
            facts.with(Column.RACK, "unknown");
            notes.addQuestion(location, "No column 'rack' says in which racks, or zones, the nodes are");
        }
    }
}
