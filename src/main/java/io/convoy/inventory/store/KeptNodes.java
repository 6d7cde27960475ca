package io.convoy.inventory.store;

import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.NodeLayout;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Preserves a stored datacenter's racks and dedicated controllers when an imported source does not provide them. It
 * performs no I/O.
 */
record KeptNodes(ClusterName cluster, Datacenter found, Datacenter stored) {

    /** The rack list that a table without a rack column produces. */
    private static final List<String> NO_RACK = List.of("unknown");

    static List<Datacenter> complete(Cluster found, Cluster stored) {
        Map<String, Datacenter> known =
                stored.datacenters().stream().collect(Collectors.toMap(Datacenter::name, datacenter -> datacenter));
        return found.datacenters().stream()
                .map(datacenter -> complete(found.name(), datacenter, known))
                .toList();
    }

    private static Datacenter complete(ClusterName cluster, Datacenter found, Map<String, Datacenter> known) {
        Datacenter stored = known.getOrDefault(found.name(), found);
        return new KeptNodes(cluster, found, stored).datacenter();
    }

    Datacenter datacenter() {
        NodeLayout layout = found.layout().racks().equals(NO_RACK) ? placed() : found.layout();
        Optional<NodeLayout> controllers = found.controllers().or(() -> controllers(layout));
        return new Datacenter(found.name(), found.provider(), found.region(), layout, controllers);
    }

    /**
     * Returns the stored controllers if they use the same notation as the nodes and are not among the imported nodes.
     * Some sources list controllers as if they were brokers.
     */
    private Optional<NodeLayout> controllers(NodeLayout nodes) {
        return stored.controllers()
                .filter(apart -> apart.getClass().equals(nodes.getClass()))
                .filter(apart -> !areAmongNodes());
    }

    /** Restores the stored racks for nodes that are unchanged. The rack of a new node stays unknown. */
    private NodeLayout placed() {
        if (found.layout() instanceof NamedNodes named) {
            return new NamedNodes(named.nodes().stream().map(this::placed).toList());
        }
        Set<String> sizes = sizes(found);
        boolean same = sizes.isEmpty() || sizes.equals(sizes(stored));
        return same && found.nodeCount() == stored.nodeCount() ? stored.layout() : found.layout();
    }

    private Node placed(Node node) {
        return stored.nodes(cluster).stream()
                .filter(known -> known.name().equals(node.name()))
                .findFirst()
                .map(known -> new Node(node.name(), node.address(), known.rack(), node.nodeSize()))
                .orElse(node);
    }

    private static Set<String> sizes(Datacenter datacenter) {
        return datacenter.layout().nodeSizes().collect(Collectors.toSet());
    }

    private boolean areAmongNodes() {
        Set<String> nodes = names(found.nodes(cluster));
        Set<String> controllers = names(stored.controllerNodes(cluster));
        return !Collections.disjoint(nodes, controllers);
    }

    private static Set<String> names(List<Node> nodes) {
        Set<String> names = new HashSet<>();
        for (Node node : nodes) {
            names.add(node.name());
            node.address().ifPresent(names::add);
        }
        return names;
    }
}
