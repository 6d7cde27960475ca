package io.convoy.inventory.model;

import io.convoy.common.base.ClusterName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A node layout that gives only the number of nodes per rack. A rack with two machine types has two groups. */
public record CountedNodes(List<Group> groups) implements NodeLayout {

    public CountedNodes {
        groups = List.copyOf(groups);
        if (groups.isEmpty()) {
            throw new IllegalArgumentException("A datacenter has at least one rack");
        }
        Set<List<Object>> seenGroups = new HashSet<>();
        for (Group group : groups) {
            if (!seenGroups.add(List.of(group.rack(), group.nodeSize()))) {
                throw new IllegalArgumentException("Rack '" + group.rack()
                        + "' is listed twice with the same node size: add up its nodes in one entry");
            }
        }
    }

    /** A number of identical nodes in one rack, written {@code {name, nodes, nodeSize}} in YAML. */
    public record Group(String rack, int nodes, Optional<String> nodeSize) {

        /** The maximum number of nodes in a group. A larger number is assumed to be a typing error. */
        public static final int MAX_NODES = 10_000;

        public Group {
            ValueSyntax.requireIdentifier(rack);
            nodeSize.ifPresent(ValueSyntax::requireIdentifier);
            if (nodes < 1 || nodes > MAX_NODES) {
                throw new IllegalArgumentException(
                        "Rack '" + rack + "' has " + nodes + " nodes: write a number from 1 to " + MAX_NODES);
            }
        }
    }

    @Override
    public int nodeCount() {
        return groups.stream().mapToInt(Group::nodes).sum();
    }

    /**
     * Returns the nodes with generated names of the form {@code <cluster>-<datacenter>-<rack>-<n>}, where n starts at 1
     * in each rack.
     */
    @Override
    public List<Node> nodes(ClusterName cluster, String datacenter) {
        List<Node> nodes = new ArrayList<>();
        Map<String, Integer> lastNumberByRack = new HashMap<>();
        for (Group group : groups) {
            for (int i = 0; i < group.nodes(); i++) {
                int number = lastNumberByRack.merge(group.rack(), 1, Integer::sum);
                String name = cluster + "-" + datacenter + "-" + group.rack() + "-" + number;
                nodes.add(new Node(name, Optional.empty(), group.rack(), group.nodeSize()));
            }
        }
        return Collections.unmodifiableList(nodes);
    }

    @Override
    public int smallestRackSize() {
        Map<String, Integer> sizes = new HashMap<>();
        groups.forEach(group -> sizes.merge(group.rack(), group.nodes(), Integer::sum));
        return Collections.min(sizes.values());
    }

    @Override
    public List<String> racks() {
        return groups.stream().map(Group::rack).distinct().toList();
    }

    @Override
    public Stream<String> nodeSizes() {
        return groups.stream()
                .flatMap(group -> Collections.nCopies(group.nodes(), group.nodeSize()).stream())
                .flatMap(Optional::stream);
    }
}
