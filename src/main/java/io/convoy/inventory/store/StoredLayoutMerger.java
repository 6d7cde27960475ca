package io.convoy.inventory.store;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.NodeLayout;
import io.convoy.inventory.model.UndiscoveredFact;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Preserves a stored datacenter's racks and dedicated controllers when an imported source does not provide them. It
 * performs no I/O.
 */
record StoredLayoutMerger(ClusterName cluster, Datacenter imported, Datacenter stored) {

    static List<Datacenter> mergeDatacenters(Cluster imported, Cluster stored) {
        if (UndiscoveredFact.NODES.isOpenIn(imported) && !UndiscoveredFact.NODES.isOpenIn(stored)) {
            return stored.datacenters().stream()
                    .map(datacenter -> updateRegion(datacenter, imported, stored))
                    .toList();
        }
        return imported.datacenters().stream()
                .map(datacenter -> new StoredLayoutMerger(
                                imported.name(),
                                datacenter,
                                datacenter
                                        .findAmong(stored.datacenters())
                                        .filter(match -> match.name().equals(datacenter.name())
                                                || imported.findDatacenter(match.name())
                                                        .isEmpty())
                                        .orElse(datacenter))
                        .merge())
                .toList();
    }

    /** Takes only the provider and region from a table that leaves the nodes open. */
    private static Datacenter updateRegion(Datacenter datacenter, Cluster imported, Cluster stored) {
        Datacenter stated =
                imported.datacenters().size() == 1 && stored.datacenters().size() == 1
                        ? imported.datacenters().get(0)
                        : imported.findDatacenter(datacenter.name()).orElse(datacenter);
        return new Datacenter(
                datacenter.name(),
                stated.provider().equals(Datacenter.UNKNOWN) ? datacenter.provider() : stated.provider(),
                stated.region().equals(Datacenter.UNKNOWN) ? datacenter.region() : stated.region(),
                datacenter.layout(),
                datacenter.controllers());
    }

    Datacenter merge() {
        NodeLayout layout = imported.hasUnknownRacks() ? restoreRacks() : imported.layout();
        Optional<NodeLayout> controllers = imported.controllers().or(() -> findReusableControllers(layout));
        return new Datacenter(stored.name(), imported.provider(), imported.region(), layout, controllers);
    }

    /**
     * Returns the stored KRaft controllers if the imported datacenter can keep them. The controllers and the imported
     * nodes must both be given as a count, or both by name. The controllers must also be absent from the imported
     * nodes; some sources list them as if they were brokers.
     */
    private Optional<NodeLayout> findReusableControllers(NodeLayout nodes) {
        return stored.controllers()
                .filter(storedControllers -> storedControllers.getClass().equals(nodes.getClass()))
                .filter(storedControllers -> !areControllersListedAsNodes());
    }

    /**
     * Fills in the racks of an import that names none, by copying them from the stored datacenter for nodes that are
     * unchanged. The rack of a new node stays unknown.
     */
    private NodeLayout restoreRacks() {
        if (imported.layout() instanceof NamedNodes named) {
            return new NamedNodes(named.nodes().stream().map(this::restoreRack).toList());
        }
        Set<String> sizes = collectNodeSizes(imported);
        boolean hasSameSizes = sizes.isEmpty() || sizes.equals(collectNodeSizes(stored));
        return hasSameSizes && imported.nodeCount() == stored.nodeCount() ? stored.layout() : imported.layout();
    }

    private Node restoreRack(Node node) {
        return stored.nodes(cluster).stream()
                .filter(storedNode -> storedNode.name().equals(node.name()))
                .findFirst()
                .map(storedNode -> new Node(node.name(), node.address(), storedNode.rack(), node.nodeSize()))
                .orElse(node);
    }

    private static Set<String> collectNodeSizes(Datacenter datacenter) {
        return datacenter.layout().nodeSizes().collect(Collectors.toSet());
    }

    private boolean areControllersListedAsNodes() {
        Set<String> nodes = collectNamesAndAddresses(imported.nodes(cluster));
        Set<String> controllers = collectNamesAndAddresses(stored.controllerNodes(cluster));
        return !Collections.disjoint(nodes, controllers);
    }

    private static Set<String> collectNamesAndAddresses(List<Node> nodes) {
        Set<String> names = new HashSet<>();
        for (Node node : nodes) {
            names.add(node.name());
            node.address().ifPresent(names::add);
        }
        return names;
    }
}
