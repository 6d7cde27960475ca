package io.convoy.ui.fleet;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.ui.page.Address;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A part of the list of clusters, and the ways to its other parts.
 *
 * @param found all that the filter admits, in their order
 * @param fleet all that the reader may see
 * @param number of the page, from 1
 */
record FleetView(
        List<ClusterSummary> found,
        List<ClusterSummary> fleet,
        Address address,
        List<FleetColumn> columns,
        Optional<Facet> grouping,
        int number) {

    static final int ROWS = 50;

    /** A way to sort, or to the same list without one of its filters. */
    record Link(String title, String word, String address, String order, boolean number) {}

    /** A filter with all that it can be set to. */
    record Choice(Facet facet, List<Facet.Value> values) {}

    /** Whether the list shows a column. */
    record ColumnChoice(FleetColumn column, boolean chosen) {}

    List<FleetRow> rows(Function<ClusterSummary, Outlooks.Outlook> outlooks) {
        return found.stream()
                .skip((number - 1L) * ROWS)
                .limit(ROWS)
                .map(cluster -> FleetRow.of(cluster, columns, outlooks.apply(cluster)))
                .toList();
    }

    public List<Choice> choices() {
        return Arrays.stream(Facet.values())
                .map(facet -> new Choice(facet, facet.values(fleet, address.value(facet.parameter()))))
                .filter(choice -> choice.values().size() > 1
                        || !address.value(choice.facet().parameter()).isEmpty())
                .toList();
    }

    public boolean isFiltered() {
        return found.size() < fleet.size();
    }

    public List<ColumnChoice> columnChoices() {
        return Arrays.stream(FleetColumn.values())
                .map(column -> new ColumnChoice(column, columns.contains(column)))
                .toList();
    }

    public List<Facet> facets() {
        return List.of(Facet.values());
    }

    /** A link to each group, with its size. */
    public List<Link> groups() {
        return grouping.stream()
                .flatMap(facet -> facet.values(found, "").stream()
                        .map(value -> new Link(
                                value.word(),
                                String.valueOf(value.clusters()),
                                address.without("page")
                                        .without("group")
                                        .with(facet.parameter(), value.name())
                                        .toString(),
                                "",
                                true)))
                .toList();
    }

    /** The heads of the table; each sorts by its column, the other way round when it is clicked again. */
    public List<Link> heads() {
        Stream<Link> first = Stream.of(head("Cluster", "name", false));
        Stream<Link> chosen = columns.stream().map(column -> head(column.title(), column.word(), column.isNumber()));
        return Stream.of(first, chosen, Stream.of(head("State", "state", false)))
                .flatMap(heads -> heads)
                .toList();
    }

    private Link head(String title, String word, boolean isNumber) {
        String present = address.value("sort").isEmpty() ? "name" : address.value("sort");
        boolean ascending = present.equals(word);
        String order = ascending ? "ascending" : present.equals("-" + word) ? "descending" : "";
        String next = address.without("page")
                .with("sort", ascending ? "-" + word : word)
                .toString();
        return new Link(title, word, next, order, isNumber);
    }

    public int first() {
        return found.isEmpty() ? 0 : (number - 1) * ROWS + 1;
    }

    public int last() {
        return Math.min(found.size(), number * ROWS);
    }

    /** Empty on the first page. */
    public String previous() {
        return number > 1 ? address.with("page", String.valueOf(number - 1)).toString() : "";
    }

    /** Empty on the last page. */
    public String next() {
        return last() < found.size()
                ? address.with("page", String.valueOf(number + 1)).toString()
                : "";
    }

    /** Where something is done with several clusters; the filter goes with it. */
    public String bulk() {
        return address.without("page")
                .without("group")
                .without("columns")
                .at("/ui/bulk")
                .toString();
    }

    public String csv() {
        return address.without("page").without("group").at("/ui/clusters.csv").toString();
    }
}
