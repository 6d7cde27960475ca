package io.convoy.inventory.gathering;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Entry;
import io.convoy.inventory.file.Item.Mapping;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Item.Sequence;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.gathering.GatheredNodes.GatheredNode;
import io.convoy.inventory.model.Quoted;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Groups the nodes of one cluster into datacenters and racks. Node counts are taken row by row, and named nodes are
 * merged across files.
 */
final class GatheredDatacenters {

    private static final Map<String, String> COLUMNS =
            Map.of("name", "datacenter", "provider", "provider", "region", "region");
    private static final Map<String, String> RACK_COLUMNS = Map.of("name", "rack", "nodes", "nodes");
    private static final Map<String, String> NODE_COLUMNS = Map.of("name", "host", "rack", "rack");

    /** The placeholder for a missing name. Cluster discovery uses the same one. */
    private static final String UNKNOWN = "unknown";

    private final String subject;
    private final SourceMapping mapping;
    private final Problems problems;
    private final Spelling spelling;
    private final GatheredNodes nodes;
    private final Map<String, GatheredDatacenter> datacenters = new LinkedHashMap<>();
    private final Map<List<String>, Scalar> counted = new HashMap<>();
    private final Map<String, String> spellings = new HashMap<>();

    private record GatheredDatacenter(Place place, Facts facts, List<Item> racks, List<Item> nodes) {}

    GatheredDatacenters(String subject, SourceMapping mapping, Problems problems) {
        this.subject = subject;
        this.mapping = mapping;
        this.problems = problems;
        this.spelling = new Spelling(problems.notes());
        this.nodes = new GatheredNodes(problems);
    }

    void add(FactRow row) {
        if (row.isHost()) {
            checkCount(row);
            nodes.add(row);
        } else if (!row.text(Column.NODES).isEmpty() || row.isOfTable()) {
            addRack(row);
        }
    }

    boolean isEmpty() {
        return datacenters.isEmpty() && nodes.all().isEmpty();
    }

    private void checkCount(FactRow row) {
        String counted = row.text(Column.NODES);
        if (!counted.isEmpty() && !counted.equals("1")) {
            problems.add(
                    row.place(), "This row names one host and counts " + Quoted.of(counted) + ": write 1, or nothing");
        }
    }

    private void addRack(FactRow row) {
        GatheredDatacenter datacenter = datacenter(nameOf(row), row.place());
        row.copy(Column.DATACENTER, datacenter.facts(), "name");
        row.fact(Column.PROVIDER)
                .ifPresent(fact -> datacenter.facts().add("provider", spelling.of(Column.PROVIDER, fact)));
        row.copy(Column.REGION, datacenter.facts(), "region");
        Facts rack = new Facts("This rack", problems);
        row.fact(Column.RACK).ifPresent(fact -> rack.add("name", spelling.of(Column.RACK, fact)));
        row.copy(Column.NODES, rack, "nodes");
        row.fact(Column.NODE_SIZE).ifPresent(fact -> rack.add("nodeSize", spelling.of(Column.NODE_SIZE, fact)));
        mapping.fill(Column.RACK, rack, "name");
        mapping.fill(Column.NODE_SIZE, rack, "nodeSize");
        if (!row.isOfTable() && !rack.has("name")) {
            rack.add("name", new Scalar(row.place(), UNKNOWN));
        }
        if (!isCountedElsewhere(nameOf(row), rack, row)) {
            datacenter.racks().add(new Mapping(row.place(), rack.entries(), RACK_COLUMNS));
        }
    }

    /**
     * Returns whether another file has already counted the nodes of this rack. Reports a problem if the two counts
     * differ.
     */
    private boolean isCountedElsewhere(String datacenter, Facts rack, FactRow row) {
        List<String> key = List.of(datacenter, rack.text("name"), rack.text("nodeSize"));
        Scalar number = new Scalar(row.place(), rack.text("nodes"));
        Scalar earlier = counted.putIfAbsent(key, number);
        if (earlier == null || earlier.place().file().equals(row.place().file())) {
            return false;
        }
        if (!earlier.text().equals(number.text())) {
            problems.add(
                    row.place(),
                    "Rack " + Quoted.of(key.get(1)) + " of " + subject + " has " + earlier.text() + " nodes in "
                            + earlier.place().spot() + " and " + number.text() + " here: correct one of the files");
        }
        return true;
    }

    /**
     * Returns the name of the row's datacenter. In tables the first spelling is used for all, because hand-written
     * names vary in case. Tool output falls back to the region.
     */
    private String nameOf(FactRow row) {
        String name = row.text(Column.DATACENTER);
        return row.isOfTable()
                ? spellings.computeIfAbsent(name.toLowerCase(Locale.ROOT), key -> name)
                : name.isEmpty() ? row.text(Column.REGION) : name;
    }

    private GatheredDatacenter datacenter(String name, Place place) {
        return datacenters.computeIfAbsent(
                name,
                key -> new GatheredDatacenter(
                        place,
                        new Facts("Datacenter " + Quoted.of(key) + " of " + subject, problems),
                        new ArrayList<>(),
                        new ArrayList<>()));
    }

    /**
     * Builds the tree of each datacenter. If tool output lacks a provider or region, a question for the operator is
     * noted.
     */
    List<Item> trees(boolean ofTable) {
        Set<String> named = nodes.all().stream()
                .map(node -> node.text(Column.DATACENTER))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet());
        String usual = named.size() == 1 ? named.iterator().next() : "";
        nodes.all().forEach(node -> place(node, usual));
        return datacenters.entrySet().stream()
                .map(entry -> tree(entry.getKey(), entry.getValue(), ofTable))
                .toList();
    }

    private void place(GatheredNode node, String usual) {
        String own = node.text(Column.DATACENTER);
        String elsewhere = usual.isEmpty() ? node.text(Column.REGION) : usual;
        GatheredDatacenter datacenter = datacenter(own.isEmpty() && !node.ofTable() ? elsewhere : own, node.place());
        Map<String, Entry> facts = node.facts().entries();
        copy(facts, Column.DATACENTER, datacenter.facts(), "name");
        copy(facts, Column.PROVIDER, datacenter.facts(), "provider");
        copy(facts, Column.REGION, datacenter.facts(), "region");
        Facts entries = new Facts("This node", problems);
        entries.add("name", GatheredNodes.name(node));
        copy(facts, Column.ADDRESS, entries, "address");
        copy(facts, Column.RACK, entries, "rack");
        copy(facts, Column.NODE_SIZE, entries, "nodeSize");
        mapping.fill(Column.RACK, entries, "rack");
        mapping.fill(Column.NODE_SIZE, entries, "nodeSize");
        if (!node.ofTable() && !entries.has("rack")) {
            entries.add("rack", new Scalar(node.place(), UNKNOWN));
        }
        datacenter.nodes().add(new Mapping(node.place(), entries.entries(), NODE_COLUMNS));
    }

    private static void copy(Map<String, Entry> facts, Column column, Facts to, String key) {
        Entry entry = facts.get(column.header());
        if (entry != null && entry.value() instanceof Scalar scalar) {
            to.add(key, scalar);
        }
    }

    private Item tree(String name, GatheredDatacenter datacenter, boolean ofTable) {
        mapping.fill(Column.DATACENTER, datacenter.facts(), "name");
        mapping.fill(Column.PROVIDER, datacenter.facts(), "provider");
        mapping.fill(Column.REGION, datacenter.facts(), "region");
        if (!ofTable) {
            complete(name, datacenter);
        }
        Map<String, Entry> entries = new LinkedHashMap<>(datacenter.facts().entries());
        boolean namedElsewhere = !ofTable && !datacenter.nodes().isEmpty();
        if (namedElsewhere && !datacenter.racks().isEmpty()) {
            problems.notes()
                    .left(
                            datacenter.racks().get(0).place(),
                            "the numbers of nodes: other lines or files name each of them");
        }
        if (!datacenter.racks().isEmpty() && !namedElsewhere) {
            GatheredCluster.put(entries, "racks", new Sequence(datacenter.place(), datacenter.racks()));
        }
        if (!datacenter.nodes().isEmpty()) {
            GatheredCluster.put(entries, "nodes", new Sequence(datacenter.place(), datacenter.nodes()));
        }
        return new Mapping(datacenter.place(), entries, ofTable ? COLUMNS : Map.of());
    }

    private void complete(String name, GatheredDatacenter datacenter) {
        if (!datacenter.facts().has("name")) {
            datacenter.facts().add("name", new Scalar(datacenter.place(), name.isEmpty() ? UNKNOWN : name));
        }
        for (String key : List.of("provider", "region")) {
            if (!datacenter.facts().has(key)) {
                datacenter.facts().add(key, new Scalar(datacenter.place(), UNKNOWN));
                problems.notes()
                        .question(
                                datacenter.place(),
                                subject + ": no file says its " + key + "; a mapping may, as in 'values: {" + key
                                        + ": …}'");
            }
        }
    }
}
