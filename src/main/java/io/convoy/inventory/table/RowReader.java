package io.convoy.inventory.table;

import io.convoy.inventory.file.Notes;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
import io.convoy.inventory.gathering.Kinds;
import io.convoy.inventory.model.Quoted;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the rows of one table to {@link FactRow}s. A row may inherit values from the previous row. */
final class RowReader {

    /** Matches a host name in the {@code nodes} column, where some tables list names instead of a count. */
    private static final Pattern HOST = Pattern.compile("(?=.*[A-Za-z.])[\\w.-]{2,}");

    private final TableHeader header;
    private final Amounts amounts;
    private final CellText text;
    private final Gathering gathering;
    private final Problems problems;
    private final Notes notes;
    private Optional<FactRow> above = Optional.empty();

    RowReader(TableHeader header, Amounts amounts, Problems problems, Gathering gathering) {
        this.header = header;
        this.amounts = amounts;
        this.text = new CellText(problems);
        this.gathering = gathering;
        this.problems = problems;
        this.notes = problems.notes();
    }

    void read(TableRow row) {
        FactRow facts = FactRow.ofTable(row.place());
        header.columns().forEach((column, index) -> {
            Place cell = row.cell(index, header.line().cells().get(index));
            String said = text.read(column, cell, row.cells().get(index));
            facts.with(column, cell, amounts.read(column, cell, said));
        });
        String kind = facts.text(Column.KIND);
        if (Totals.isOne(facts, row)) {
            notes.left(row.place(), "this row is a total");
        } else if (Kinds.isOtherSoftware(kind)) {
            notes.left(row.place(), Quoted.of(kind) + " is neither Cassandra nor Kafka");
        } else {
            add(facts, row);
        }
    }

    private void add(FactRow facts, TableRow row) {
        if (isContinued(facts)) {
            above.ifPresent(before -> goOn(before, facts, row.place()));
        }
        checkFormulas(row);
        if (!row.environment().isEmpty() && !header.columns().containsKey(Column.ENVIRONMENT)) {
            gathering.guess(facts, Column.ENVIRONMENT, row.environment(), "inferred from the heading or the sheet's name");
        }
        completePlaces(facts, row.place());
        header.labels().forEach((label, index) -> {
            Place cell = row.cell(index, header.line().cells().get(index));
            facts.label(
                    TableHeader.labelOf(label),
                    cell,
                    text.read(cell, row.cells().get(index)));
        });
        above = Optional.of(facts);
        List<String> hosts = List.of(facts.text(Column.NODES).split("[,;\\s]+"));
        if (hosts.size() > 1
                && hosts.stream().allMatch(host -> HOST.matcher(host).matches())) {
            hosts.forEach(host -> gathering.add(facts.ofHost(host)));
        } else {
            gathering.add(facts);
        }
    }

    private void checkFormulas(TableRow row) {
        header.columns().values().stream()
                .filter(index -> row.cells().get(index).equals(CellText.NO_RESULT))
                .forEach(index -> problems.add(
                        row.cell(index, header.line().cells().get(index)),
                        "The result of this formula is not in the file: open it in a spreadsheet, and save it again"));
    }

    /**
     * Returns whether the row continues the previous cluster. With merged cells, only a cluster's first row names it.
     * In a table of hosts, a row without a cluster belongs to none.
     */
    private boolean isContinued(FactRow facts) {
        return !header.isOfHosts()
                && !facts.text(Column.NODES).isEmpty()
                && Stream.of(Column.CLUSTER, Column.KIND, Column.VERSION)
                        .allMatch(column -> facts.text(column).isEmpty());
    }

    private void goOn(FactRow before, FactRow facts, Place place) {
        String cluster = before.text(Column.CLUSTER);
        facts.with(Column.CLUSTER, cluster).with(Column.DATACENTER, before.text(Column.DATACENTER));
        notes.guessed(place, "this row names no cluster: it continues " + Quoted.of(cluster));
    }

    /** Supplies defaults for tables that have no datacenter column or no rack column. */
    private void completePlaces(FactRow facts, Place place) {
        if (!header.columns().containsKey(Column.DATACENTER)) {
            facts.with(Column.DATACENTER, facts.text(Column.REGION));
            notes.guessed(place, "no column 'datacenter': each is named after its region");
        }
        if (!header.columns().containsKey(Column.RACK)
                && gathering.mapping().value(Column.RACK).isEmpty()) {
            facts.with(Column.RACK, "unknown");
            notes.question(place, "No column 'rack' says in which racks, or zones, the nodes are");
        }
    }
}
