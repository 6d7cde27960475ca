package io.convoy.ui.fleet;

import io.convoy.api.inventory.ClusterSummary;
import io.convoy.ui.page.Address;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One page of the cluster list, with the links for paging, sorting and grouping.
 *
 * @param found the clusters that match the filter, in display order
 * @param fleet all clusters that the user may see
 * @param number the one-based page number
 */
record FleetView(
        List<ClusterSummary> found,
        List<ClusterSummary> fleet,
        Address address,
        List<FleetColumn> columns,
        Optional<Facet> grouping,
        int number) {

    static final int ROWS = 50;

    /** A link that sorts the list by a column, or that narrows it to a group. */
    record Link(String title, String word, String address, String order, boolean number) {}

    /** A filter with all its possible values. */
    record Choice(Facet facet, List<Facet.Value> values) {}

    /** An optional column, and whether it is currently shown. */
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

    /** Returns a link to each group, with the group's size. */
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

    /** Returns the table headers. Each sorts by its column, and reverses the order when clicked again. */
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

    /** Returns the URL of the previous page, or an empty string on the first page. */
    public String previous() {
        return number > 1 ? address.with("page", String.valueOf(number - 1)).toString() : "";
    }

    /** Returns the URL of the next page, or an empty string on the last page. */
    public String next() {
        return last() < found.size()
                ? address.with("page", String.valueOf(number + 1)).toString()
                : "";
    }

    /** Returns the URL of the bulk action preview, including the current filter. */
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
