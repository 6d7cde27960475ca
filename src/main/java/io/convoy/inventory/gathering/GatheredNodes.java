package io.convoy.inventory.gathering;

import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the named nodes of one cluster. Several files may describe the same node; their values are merged and must
 * not conflict.
 */
final class GatheredNodes {

    private static final List<Column> OWN =
            List.of(Column.ADDRESS, Column.RACK, Column.NODE_SIZE, Column.DATACENTER, Column.PROVIDER, Column.REGION);

    private final Problems problems;
    private final Spelling spelling;
    private final List<GatheredNode> nodes = new ArrayList<>();
    private final Map<String, GatheredNode> known = new HashMap<>();

    /** A node being assembled. Its facts are keyed by column header. */
    record GatheredNode(Place place, boolean ofTable, Facts facts) {

        String text(Column column) {
            return facts.text(column.header());
        }

        /**
         * Returns whether the row may describe this same node. Two rows of one table are always two nodes, so that a
         * duplicate name is reported as an error.
         */
        private boolean mayBe(FactRow row) {
            return !ofTable
                    || !row.isOfTable()
                    || !place.file().equals(row.place().file());
        }
    }

    GatheredNodes(Problems problems) {
        this.problems = problems;
        this.spelling = new Spelling(problems.notes());
    }

    void add(FactRow row) {
        GatheredNode node = nodeOf(row);
        OWN.forEach(column ->
                row.fact(column).ifPresent(fact -> node.facts().add(column.header(), spelling.of(column, fact))));
        if (!node.facts().has(Column.HOST.header())) {
            row.fact(Column.HOST)
                    .ifPresent(name -> node.facts().add(Column.HOST.header(), spelling.of(Column.HOST, name)));
        }
    }

    private GatheredNode nodeOf(FactRow row) {
        String name = row.text(Column.HOST);
        String address = row.text(Column.ADDRESS);
        GatheredNode found = known.getOrDefault(name, known.get(address));
        if (found == null || !found.mayBe(row)) {
            String called = name.isEmpty() ? address : name;
            found = new GatheredNode(row.place(), row.isOfTable(), new Facts("Node '" + called + "'", problems));
            nodes.add(found);
        }
        for (String key : List.of(name, address)) {
            if (!key.isEmpty()) {
                known.put(key, found);
            }
        }
        return found;
    }

    List<GatheredNode> all() {
        return nodes;
    }

    /** Returns the node's name, or a name derived from its address if it has none. */
    static Scalar name(GatheredNode node) {
        String name = node.text(Column.HOST);
        return new Scalar(
                node.place(), name.isEmpty() ? node.text(Column.ADDRESS).replace(':', '-') : name);
    }
}
