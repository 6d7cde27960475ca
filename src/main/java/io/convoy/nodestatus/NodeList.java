package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.MigrationTarget;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the list of a cluster's nodes from three sources: the latest probe, the previous observation and the
 * inventory.
 *
 * <p>An inventory node matches the observed node with the same address or name. Nodes that the inventory only counts
 * have no address yet, so each observed node in their rack matches one of them.
 */
final class NodeList {

    private final Cluster cluster;
    private final List<Datacenter> retired;
    private final Map<String, NodeStatus> before;
    private final Instant now;

    /**
     * Creates a merger that starts from the previous observation.
     *
     * @param retiredDatacenters the datacenters from before the cluster's last migration, whose nodes stay listed as
     *     deleted
     * @param previousNodes the nodes of the previous observation
     */
    NodeList(Cluster cluster, List<Datacenter> retired, List<NodeStatus> before, Instant now) {
        this.retired = retired;
        this.cluster = cluster;
        this.before = before.stream().collect(Collectors.toMap(NodeStatus::name, node -> node, (a, b) -> a));
        this.now = now;
    }

    /** Returns all nodes after a successful probe. */
    List<NodeStatus> after(List<ObservedNode> observed) {
        List<NodeStatus> nodes = new ArrayList<>();
        observed.forEach(node -> nodes.add(seen(node)));
        nodes.addAll(gone(nodes));
        nodes.addAll(absent(nodes, "it is in the inventory but not in the cluster", Lifecycle.STOPPED));
        return List.copyOf(nodes);
    }

    /** Returns all nodes after a failed probe, with the former members marked as unreachable. */
    List<NodeStatus> afterFailure(String why) {
        List<NodeStatus> nodes = new ArrayList<>();
        before.values().stream()
                .filter(NodeStatus::member)
                .forEach(node -> nodes.add(node.became(Lifecycle.UNREACHABLE, now, true, why)));
        before.values().stream()
                .filter(node -> node.lifecycle() == Lifecycle.DELETED)
                .forEach(nodes::add);
        nodes.sort(Comparator.comparing(NodeStatus::datacenter).thenComparing(NodeStatus::name));
        nodes.addAll(absent(nodes, why, Lifecycle.UNREACHABLE));
        return List.copyOf(nodes);
    }

    private NodeStatus seen(ObservedNode node) {
        String name = inventoryName(node.address()).orElse(node.name());
        return NodeStatus.seen(node, name, since(name, node.lifecycle()));
    }

    private Instant since(String name, Lifecycle lifecycle) {
        NodeStatus last = before.get(name);
        return last != null && last.lifecycle() == lifecycle ? last.since() : now;
    }

    private Optional<String> inventoryName(String address) {
        return datacenters()
                .flatMap(datacenter -> datacenter.nodes(cluster.name()).stream())
                .filter(node -> node.address().filter(address::equals).isPresent())
                .map(Node::name)
                .findFirst();
    }

    /**
     * Returns former members as deleted nodes, for as long as their datacenter is in the inventory or among the retired
     * ones.
     */
    private List<NodeStatus> gone(List<NodeStatus> present) {
        Set<String> names = present.stream().map(NodeStatus::name).collect(Collectors.toSet());
        Set<String> datacenters = Stream.concat(datacenters(), retired.stream())
                .map(Datacenter::name)
                .collect(Collectors.toSet());
        return before.values().stream()
                .filter(node -> node.member() || node.lifecycle() == Lifecycle.DELETED)
                .filter(node -> !names.contains(node.name()) && datacenters.contains(node.datacenter()))
                .map(node -> node.became(Lifecycle.DELETED, now, false, "it has left the cluster"))
                .sorted(Comparator.comparing(NodeStatus::name))
                .toList();
    }

    private List<NodeStatus> absent(List<NodeStatus> known, String why, Lifecycle ofPresentDatacenters) {
        Places places = new Places(known);
        List<NodeStatus> absent = new ArrayList<>();
        for (Datacenter datacenter : cluster.datacenters()) {
            absent.addAll(absent(datacenter, places, ofPresentDatacenters, why));
        }
        for (Datacenter datacenter : planned().toList()) {
            absent.addAll(absent(datacenter, places, Lifecycle.PLANNED, "it is planned"));
        }
        return absent;
    }

    private List<NodeStatus> absent(Datacenter datacenter, Places places, Lifecycle lifecycle, String why) {
        ClusterName name = cluster.name();
        return datacenter.nodes(name).stream()
                .filter(node -> !places.take(datacenter.name(), node))
                .map(node -> absent(datacenter, node, lifecycle, why))
                .toList();
    }

    private NodeStatus absent(Datacenter datacenter, Node node, Lifecycle lifecycle, String why) {
        return new NodeStatus(
                node.name(),
                node.address().orElse(""),
                datacenter.name(),
                node.rack(),
                false,
                lifecycle,
                since(node.name(), lifecycle),
                Optional.empty(),
                false,
                why);
    }

    private Stream<Datacenter> datacenters() {
        return Stream.concat(cluster.datacenters().stream(), planned());
    }

    private Stream<Datacenter> planned() {
        return cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(MigrationTarget.TargetDatacenter::datacenter);
    }

    /** Matches inventory nodes against the nodes that are already listed. */
    private static final class Places {

        private final Set<String> names;
        private final Set<String> addresses;
        private final Map<List<String>, Integer> inRack = new HashMap<>();

        Places(List<NodeStatus> known) {
            names = known.stream().map(NodeStatus::name).collect(Collectors.toSet());
            addresses = known.stream().map(NodeStatus::address).collect(Collectors.toSet());
            known.forEach(node -> inRack.merge(List.of(node.datacenter(), node.rack()), 1, Integer::sum));
        }

        boolean take(String datacenter, Node node) {
            return names.contains(node.name())
                    || node.address().filter(addresses::contains).isPresent()
                    || (node.address().isEmpty() && takeAnyOf(List.of(datacenter, node.rack())));
        }

        private boolean takeAnyOf(List<String> rack) {
            int left = inRack.getOrDefault(rack, 0);
            inRack.put(rack, left - 1);
            return left > 0;
        }
    }
}
