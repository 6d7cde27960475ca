package io.convoy.inventory.model;

import io.convoy.common.base.ClusterName;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node layout that lists each node by name. */
public record NamedNodes(List<Node> nodes) implements NodeLayout {

    public NamedNodes {
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("A datacenter has at least one node");
        }
    }

    @Override
    public int nodeCount() {
        return nodes.size();
    }

    @Override
    public List<Node> nodes(ClusterName cluster, String datacenter) {
        return nodes;
    }

    @Override
    public int smallestRackSize() {
        return Collections.min(nodes.stream()
                .collect(Collectors.toMap(Node::rack, node -> 1, Integer::sum))
                .values());
    }

    @Override
    public List<String> racks() {
        return nodes.stream().map(Node::rack).distinct().toList();
    }

    @Override
    public Stream<String> nodeSizes() {
        return nodes.stream().map(Node::nodeSize).flatMap(Optional::stream);
    }
}
