package io.convoy.inventory.gathering;

import io.convoy.inventory.file.ProblemCollector;
import io.convoy.inventory.file.SourceItem.Scalar;
import io.convoy.inventory.file.SourceLocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the named nodes of one cluster. Several files may describe the same node; their values are merged and must
 * not conflict.
 */
final class NodeAssembler {

    private static final List<Column> NODE_COLUMNS =
            List.of(Column.ADDRESS, Column.RACK, Column.NODE_SIZE, Column.DATACENTER, Column.PROVIDER, Column.REGION);

    private final ProblemCollector problems;
    private final ValueNormalizer normalizer;
    private final List<NodeDraft> nodes = new ArrayList<>();
    private final Map<String, NodeDraft> nodesByNameOrAddress = new HashMap<>();

    /**
     * A node whose properties are still being merged from imported rows. The properties in {@code facts} are keyed by
     * column name, such as {@code rack}.
     */
    record NodeDraft(SourceLocation location, boolean fromTable, MergedFacts facts) {

        String getText(Column column) {
            return facts.getText(column.header());
        }

        /**
         * Returns whether a row with this node's name or address may be merged into it. Two rows of the same table are
         * never merged, so that a duplicate node in a table is reported as an error.
         */
        private boolean canMergeWith(FactRow row) {
            return !fromTable
                    || !row.isFromTable()
                    || !location.fileName().equals(row.location().fileName());
        }
    }

    NodeAssembler(ProblemCollector problems) {
        this.problems = problems;
        this.normalizer = new ValueNormalizer(problems.notes());
    }

    void add(FactRow row) {
        NodeDraft node = findOrCreateNode(row);
        NODE_COLUMNS.forEach(column -> row.findValue(column)
                .ifPresent(fact -> node.facts().add(column.header(), normalizer.normalize(column, fact))));
        if (!node.facts().has(Column.HOST.header())) {
            row.findValue(Column.HOST)
                    .ifPresent(name -> node.facts().add(Column.HOST.header(), normalizer.normalize(Column.HOST, name)));
        }
    }

    private NodeDraft findOrCreateNode(FactRow row) {
        String name = row.getText(Column.HOST);
        String address = row.getText(Column.ADDRESS);
        NodeDraft node = nodesByNameOrAddress.getOrDefault(name, nodesByNameOrAddress.get(address));
        if (node == null || !node.canMergeWith(row)) {
            String displayName = name.isEmpty() ? address : name;
            node = new NodeDraft(
                    row.location(), row.isFromTable(), new MergedFacts("Node '" + displayName + "'", problems));
            nodes.add(node);
        }
        for (String key : List.of(name, address)) {
            if (!key.isEmpty()) {
                nodesByNameOrAddress.put(key, node);
            }
        }
        return node;
    }

    List<NodeDraft> drafts() {
        return nodes;
    }

    /** Returns the node's name, or a name derived from its address if it has none. */
    static Scalar resolveName(NodeDraft node) {
        String name = node.getText(Column.HOST);
        return new Scalar(
                node.location(), name.isEmpty() ? node.getText(Column.ADDRESS).replace(':', '-') : name);
    }
}
