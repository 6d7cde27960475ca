package io.convoy.inventory.table;

import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import java.util.List;
import java.util.regex.Pattern;

/** Recognises the total rows that spreadsheets have below their tables. */
final class Totals {

    /** Matches labels such as {@code Total}, {@code Total (3):} and {@code Summe Cassandra}. */
    private static final Pattern SAYS = Pattern.compile(
            "(?i)(grand |sub-?)?(totals?|sum|summe|gesamt\\w*|zwischensumme|somme|totale|suma|totaal|average|avg|count|anzahl)\\b(?![-_.]).*");

    private static final Pattern AMOUNT = Pattern.compile("[\\d.,' ]+[A-Za-z]{0,3}");
    private static final int LONGEST = 40;

    private static final List<Column> PLACES =
            List.of(Column.VERSION, Column.DATACENTER, Column.REGION, Column.RACK, Column.HOST, Column.ADDRESS);

    private Totals() {}

    /**
     * Returns whether a row sums up others: it names neither a version nor a location, and it either has a total label
     * or contains only amounts.
     */
    static boolean isOne(FactRow facts, TableRow row) {
        boolean placeless = PLACES.stream().map(facts::text).allMatch(text -> text.isEmpty() || says(text));
        boolean nameless = facts.text(Column.CLUSTER).isEmpty();
        return placeless
                && (row.cells().stream().anyMatch(Totals::says)
                        || (nameless && row.cells().stream().allMatch(Totals::isAmount)));
    }

    static boolean says(String cell) {
        return cell.length() < LONGEST && SAYS.matcher(cell).matches();
    }

    private static boolean isAmount(String cell) {
        return cell.isEmpty()
                || (cell.length() < LONGEST && AMOUNT.matcher(cell).matches());
    }
}
