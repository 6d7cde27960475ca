package io.convoy.inventory.binding;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Numbers;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.CountedNodes;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.NodeLayout;
import io.convoy.inventory.model.Words;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Binds the nodes of a datacenter, which are given either as counts per rack or as a list of names. */
final class LayoutBinder {

    private static final List<String> RACK_KEYS = List.of("name", "nodes", "nodeSize");
    private static final List<String> NODE_KEYS = List.of("name", "address", "rack", "nodeSize");

    private final Problems problems;
    private final UniqueNames names;

    LayoutBinder(Problems problems, UniqueNames names) {
        this.problems = problems;
        this.names = names;
    }

    Optional<NodeLayout> bind(Fields datacenter) {
        boolean counted = datacenter.has("racks");
        if (counted == datacenter.has("nodes")) {
            problems.add(
                    datacenter.place(),
                    counted
                            ? "Both 'racks' and 'nodes' are given: write numbers of nodes per rack or names of nodes,"
                                    + " not both"
                            : "There are no nodes: write 'racks' with numbers of nodes, or 'nodes' with names");
            return Optional.empty();
        }
        return layout(datacenter, counted ? "racks" : "nodes", counted);
    }

    /**
     * Binds the dedicated KRaft controllers. They must use the same notation, counts or names, as the datacenter's
     * other nodes.
     */
    Optional<NodeLayout> controllers(Fields datacenter) {
        return datacenter.has("controllers")
                ? layout(datacenter, "controllers", datacenter.has("racks"))
                : Optional.empty();
    }

    private Optional<NodeLayout> layout(Fields datacenter, String key, boolean counted) {
        int before = problems.count();
        List<CountedNodes.Group> groups = counted ? groups(datacenter, key) : List.of();
        List<Node> nodes = counted ? List.of() : nodes(datacenter, key);
        long number = nodes.size()
                + groups.stream().mapToLong(CountedNodes.Group::nodes).sum();
        if (!names.admits(number, datacenter.place()) || problems.count() > before) {
            return Optional.empty();
        }
        return Optional.of(counted ? new CountedNodes(groups) : new NamedNodes(nodes));
    }

    private List<CountedNodes.Group> groups(Fields datacenter, String key) {
        List<CountedNodes.Group> groups = new ArrayList<>();
        Set<List<Object>> seen = new HashSet<>();
        for (Item item : datacenter.requiredList(key)) {
            Optional<CountedNodes.Group> group =
                    Fields.of(item, problems, RACK_KEYS).flatMap(this::group);
            group.ifPresent(groups::add);
            if (group.filter(it -> !seen.add(List.of(it.rack(), it.nodeSize()))).isPresent()) {
                problems.add(
                        item.place(),
                        "This rack is already listed with the same node size: add up its nodes in one entry");
            }
        }
        return groups;
    }

    private Optional<CountedNodes.Group> group(Fields rack) {
        Optional<String> name = rack.required("name", Words::word);
        Optional<Integer> nodes = rack.required("nodes", Numbers::nodes);
        Optional<String> nodeSize = rack.optional("nodeSize", Words::word);
        return name.flatMap(given -> nodes.map(count -> new CountedNodes.Group(given, count, nodeSize)));
    }

    private List<Node> nodes(Fields datacenter, String key) {
        List<Node> nodes = new ArrayList<>();
        for (Item item : datacenter.requiredList(key)) {
            Optional<Node> node = Fields.of(item, problems, NODE_KEYS).flatMap(this::node);
            node.ifPresent(nodes::add);
            node.ifPresent(given -> names.node(given, item.place()));
        }
        return nodes;
    }

    private Optional<Node> node(Fields node) {
        Optional<String> name = node.required("name", Words::word);
        Optional<String> address = node.optional("address", Endpoint::host);
        Optional<String> rack = node.required("rack", Words::word);
        Optional<String> nodeSize = node.optional("nodeSize", Words::word);
        return name.flatMap(given -> rack.map(inRack -> new Node(given, address, inRack, nodeSize)));
    }
}
