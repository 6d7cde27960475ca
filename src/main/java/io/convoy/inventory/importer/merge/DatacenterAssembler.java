package io.convoy.inventory.importer.merge;

import static io.convoy.inventory.model.Datacenter.UNKNOWN;

import io.convoy.inventory.importer.merge.NodeAssembler.NodeDraft;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceItem;
import io.convoy.inventory.importer.syntax.SourceItem.Entry;
import io.convoy.inventory.importer.syntax.SourceItem.Mapping;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.importer.syntax.SourceLocation;
import io.convoy.inventory.model.Quoted;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Groups the imported nodes of one cluster into datacenters and racks, and builds their part of the inventory's syntax
 * tree. A row that gives only a number of nodes becomes a rack entry. Rows that name the same node are merged, even
 * across files.
 *
 * <p>A <em>fact</em> is one imported value with its location in the file ({@code place}).
 */
final class DatacenterAssembler {

    /**
     * Maps a datacenter's key in the YAML inventory to the table column that supplies it, so that an error about a
     * missing value can name the column.
     */
    private static final Map<String, String> COLUMN_BY_KEY =
            Map.of("name", "datacenter", "provider", "provider", "region", "region");

    private static final Map<String, String> RACK_COLUMNS = Map.of("name", "rack", "nodes", "nodes");
    private static final Map<String, String> NODE_COLUMNS = Map.of("name", "host", "rack", "rack");

    /** The cluster's name as messages show it. */
    private final String subject;
    /** The operator's mapping file, which supplies defaults for missing values. */
    private final SourceMapping mapping;

    private final ProblemCollector problems;
    private final ValueNormalizer normalizer;
    private final NodeAssembler nodes;
    private final Map<String, DatacenterDraft> datacenters = new LinkedHashMap<>();
    private final Map<List<String>, Scalar> nodeCountsByRack = new HashMap<>();
    private final Map<String, String> firstSpellings = new HashMap<>();

    DatacenterAssembler(String subject, SourceMapping mapping, ProblemCollector problems) {
        this.subject = subject;
        this.mapping = mapping;
        this.problems = problems;
        this.normalizer = new ValueNormalizer(problems.notes());
        this.nodes = new NodeAssembler(problems);
    }

    void add(FactRow row) {
        if (row.isHost()) {
            checkHostCount(row);
            nodes.add(row);
        } else if (!row.getText(Column.NODES).isEmpty() || row.isFromTable()) {
            addRack(row);
        }
    }

    boolean isEmpty() {
        return datacenters.values().stream()
                        .allMatch(datacenter -> datacenter.members(false).isEmpty())
                && nodes.drafts().stream().allMatch(nodes::isController);
    }

    boolean hasControllers() {
        return datacenters.values().stream()
                        .anyMatch(datacenter -> !datacenter.members(true).isEmpty())
                || nodes.drafts().stream().anyMatch(nodes::isController);
    }

    private void checkHostCount(FactRow row) {
        String nodeCount = row.getText(Column.NODES);
        if (!nodeCount.isEmpty() && !nodeCount.equals("1")) {
            problems.add(
                    row.location(),
                    "This row names one host and counts " + Quoted.of(nodeCount) + ": write 1, or nothing");
        }
    }

    private void addRack(FactRow row) {
        DatacenterDraft datacenter = getOrCreateDatacenter(resolveDatacenterName(row), row.location());
        row.copyValue(Column.DATACENTER, datacenter.facts(), "name");
        row.findValue(Column.PROVIDER)
                .ifPresent(fact -> datacenter.facts().add("provider", normalizer.normalize(Column.PROVIDER, fact)));
        row.copyValue(Column.REGION, datacenter.facts(), "region");
        MergedFacts rack = new MergedFacts("This rack", problems);
        row.findValue(Column.RACK).ifPresent(fact -> rack.add("name", normalizer.normalize(Column.RACK, fact)));
        row.copyValue(Column.NODES, rack, "nodes");
        row.findValue(Column.NODE_SIZE)
                .ifPresent(fact -> rack.add("nodeSize", normalizer.normalize(Column.NODE_SIZE, fact)));
        mapping.fillDefault(Column.RACK, rack, "name");
        mapping.fillDefault(Column.NODES, rack, "nodes");
        mapping.fillDefault(Column.NODE_SIZE, rack, "nodeSize");
        if (!rack.has("name")) {
            rack.add("name", new Scalar(row.location(), UNKNOWN));
        }
        boolean isSparePlaceholder = row.isFromTable()
                && row.isGuessed(Column.NODES)
                && !datacenter.members(row.isController()).isEmpty();
        if (!isSparePlaceholder && !isCountedElsewhere(resolveDatacenterName(row), rack, row)) {
            datacenter
                    .members(row.isController())
                    .racks()
                    .add(new Mapping(row.location(), rack.entries(), RACK_COLUMNS));
        }
    }

    /**
     * Returns whether another file or resource has already counted the nodes of this rack. Reports a problem if the two counts
     * differ.
     */
    private boolean isCountedElsewhere(String datacenter, MergedFacts rack, FactRow row) {
        List<String> key =
                List.of(datacenter, rack.getText("name"), rack.getText("nodeSize"), String.valueOf(row.isController()));
        Scalar nodeCount = new Scalar(row.location(), rack.getText("nodes"));
        Scalar earlierCount = nodeCountsByRack.putIfAbsent(key, nodeCount);
        if (earlierCount == null
                || (row.isFromTable()
                        && earlierCount.place().fileName().equals(row.location().fileName()))) {
            return false;
        }
        if (!earlierCount.text().equals(nodeCount.text())) {
            problems.add(
                    row.location(),
                    "Rack " + Quoted.of(key.get(1)) + " of " + subject + " has " + earlierCount.text() + " nodes in "
                            + earlierCount.place().describeLine() + " and " + nodeCount.text()
                            + " here: correct one of the files");
        }
        return true;
    }

    /**
     * Returns the name of the row's datacenter. In a hand-written table, names that differ only in case all resolve to
     * the spelling that came first. A row from a tool's output that names no datacenter uses its region as the name.
     */
    String resolveDatacenterName(FactRow row) {
        String name = row.getText(Column.DATACENTER);
        return row.isFromTable() ? toFirstSpelling(name) : name.isEmpty() ? row.getText(Column.REGION) : name;
    }

    private String toFirstSpelling(String name) {
        return firstSpellings.computeIfAbsent(name.toLowerCase(Locale.ROOT), key -> name);
    }

    private DatacenterDraft getOrCreateDatacenter(String name, SourceLocation location) {
        return datacenters.computeIfAbsent(
                name,
                key -> new DatacenterDraft(
                        location, new MergedFacts("Datacenter " + Quoted.of(key) + " of " + subject, problems)));
    }

    /**
     * Builds the inventory syntax tree of each datacenter. If the data comes from a tool's output and lacks the
     * provider or region, the import report asks the operator to supply it.
     */
    List<SourceItem> buildTrees(boolean fromTable) {
        Set<String> datacenterNames = nodes.drafts().stream()
                .map(node -> node.getText(Column.DATACENTER))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        String soleDatacenter =
                datacenterNames.size() == 1 ? datacenterNames.iterator().next() : "";
        nodes.drafts().stream()
                .filter(node -> !nodes.isController(node))
                .forEach(node -> assignToDatacenter(node, soleDatacenter));
        // A controller's file rarely says where it runs. If all brokers are in one datacenter, it belongs there.
        Optional<String> brokersDatacenter =
                datacenters.size() == 1 ? datacenters.keySet().stream().findFirst() : Optional.empty();
        nodes.drafts().stream()
                .filter(nodes::isController)
                .forEach(node -> assignToDatacenter(node, brokersDatacenter.orElse(soleDatacenter)));
        datacenters.values().removeIf(this::leaveOutIfWithoutBrokers);
        return datacenters.entrySet().stream()
                .map(entry -> buildTree(entry.getKey(), entry.getValue(), fromTable))
                .toList();
    }

    private boolean leaveOutIfWithoutBrokers(DatacenterDraft datacenter) {
        DatacenterDraft.Members controllers = datacenter.members(true);
        if (!datacenter.members(false).isEmpty() || controllers.isEmpty()) {
            return false;
        }
        Stream.concat(controllers.racks().stream(), controllers.named().stream())
                .forEach(controller -> problems.notes()
                        .addIgnored(
                                controller.place(),
                                "this controller of " + subject
                                        + ": no file puts it into a datacenter that has brokers"));
        return true;
    }

    private void assignToDatacenter(NodeDraft node, String soleDatacenter) {
        String statedName =
                node.fromTable() ? toFirstSpelling(node.getText(Column.DATACENTER)) : node.getText(Column.DATACENTER);
        String fallbackName = soleDatacenter.isEmpty() ? node.getText(Column.REGION) : soleDatacenter;
        DatacenterDraft datacenter = getOrCreateDatacenter(
                statedName.isEmpty() && !node.fromTable() ? fallbackName : statedName, node.location());
        Map<String, Entry> facts = node.facts().entries();
        copyValue(facts, Column.DATACENTER, datacenter.facts(), "name");
        copyValue(facts, Column.PROVIDER, datacenter.facts(), "provider");
        copyValue(facts, Column.REGION, datacenter.facts(), "region");
        MergedFacts nodeFacts = new MergedFacts("This node", problems);
        nodeFacts.add("name", NodeAssembler.resolveName(node));
        copyValue(facts, Column.ADDRESS, nodeFacts, "address");
        copyValue(facts, Column.RACK, nodeFacts, "rack");
        copyValue(facts, Column.NODE_SIZE, nodeFacts, "nodeSize");
        mapping.fillDefault(Column.RACK, nodeFacts, "rack");
        mapping.fillDefault(Column.NODE_SIZE, nodeFacts, "nodeSize");
        if (!nodeFacts.has("rack")) {
            nodeFacts.add("rack", new Scalar(node.location(), UNKNOWN));
        }
        datacenter
                .members(nodes.isController(node))
                .named()
                .add(new Mapping(node.location(), nodeFacts.entries(), NODE_COLUMNS));
    }

    private static void copyValue(Map<String, Entry> facts, Column column, MergedFacts target, String key) {
        Entry entry = facts.get(column.header());
        if (entry != null && entry.value() instanceof Scalar scalar) {
            target.add(key, scalar);
        }
    }

    private SourceItem buildTree(String name, DatacenterDraft datacenter, boolean fromTable) {
        mapping.fillDefault(Column.DATACENTER, datacenter.facts(), "name");
        mapping.fillDefault(Column.PROVIDER, datacenter.facts(), "provider");
        mapping.fillDefault(Column.REGION, datacenter.facts(), "region");
        if (!fromTable) {
            fillUnknownValues(name, datacenter);
        }
        Map<String, Entry> entries = new LinkedHashMap<>(datacenter.facts().entries());
        datacenter.putLayout(entries, fromTable, problems);
        return new Mapping(datacenter.location(), entries, fromTable ? COLUMN_BY_KEY : Map.of());
    }

    private void fillUnknownValues(String name, DatacenterDraft datacenter) {
        if (!datacenter.facts().has("name")) {
            datacenter.facts().add("name", new Scalar(datacenter.location(), name.isEmpty() ? UNKNOWN : name));
        }
        for (String key : List.of("provider", "region")) {
            if (!datacenter.facts().has(key)) {
                datacenter.facts().add(key, new Scalar(datacenter.location(), UNKNOWN));
                problems.notes()
                        .addQuestion(
                                datacenter.location(),
                                subject + ": no file gives its " + key + "; set it in a mapping, as in 'values: {" + key
                                        + ": …}'");
            }
        }
    }
}
