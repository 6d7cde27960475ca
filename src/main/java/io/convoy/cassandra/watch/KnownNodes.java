package io.convoy.cassandra.watch;

import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.ring.NodePulse;
import io.convoy.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Node;
import io.convoy.nodestatus.NodeLifecycle;
import io.convoy.nodestatus.ObservedNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes that have an address in a cluster's inventory entry, both current and planned, indexed by address. */
record KnownNodes(Map<String, Place> byAddress) {

    /**
     * A node as the inventory describes it.
     *
     * @param planned whether it belongs to the migration's target
     */
    record Place(String name, String address, String datacenter, String rack, boolean planned) {

        /**
         * Returns the status of this node, which is not a member of the ring.
         *
         * @param isMoving whether a ring member sees it joining, leaving or moving
         */
        ObservedNode observe(NodeAnswers<NodePulse> pulses, boolean isMoving) {
            Optional<NodePulse> pulse = Optional.ofNullable(pulses.given().get(address));
            if (isMoving && pulse.isEmpty()) {
                return new ObservedNode(
                        name,
                        address,
                        datacenter,
                        rack,
                        NodeLifecycle.JOINING,
                        Optional.empty(),
                        false,
                        "its peers see it bootstrapping or replacing a node");
            }
            String reason = pulse.map(alive -> "is " + alive.mode() + " and not a member of the ring")
                    .orElse(planned ? "is planned" : "is not a member of the ring and does not answer");
            return new ObservedNode(name, address, datacenter, rack, lifecycle(pulse), Optional.empty(), false, reason);
        }

        private NodeLifecycle lifecycle(Optional<NodePulse> pulse) {
            if (pulse.isEmpty()) {
                return planned ? NodeLifecycle.PLANNED : NodeLifecycle.DELETED;
            }
            return switch (pulse.get().mode()) {
                case "STARTING", "JOINING" -> NodeLifecycle.JOINING;
                case "DECOMMISSIONED" -> NodeLifecycle.STOPPED;
                default -> NodeLifecycle.PROVISIONED;
            };
        }
    }

    static KnownNodes of(Cluster cluster) {
        Stream<Place> present =
                cluster.datacenters().stream().flatMap(datacenter -> places(cluster, datacenter, false));
        Stream<Place> planned = cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .flatMap(target -> places(cluster, target.datacenter(), true));
        return new KnownNodes(Stream.concat(present, planned)
                .collect(Collectors.toMap(Place::address, place -> place, (first, second) -> first)));
    }

    /** Returns a copy that also has placeholder nodes for those addresses that the inventory lacks. */
    KnownNodes including(Set<String> others) {
        Map<String, Place> all = new HashMap<>(byAddress);
        others.forEach(address -> all.putIfAbsent(address, new Place(address, address, "unknown", "unknown", false)));
        return new KnownNodes(all);
    }

    List<String> addresses() {
        return byAddress.keySet().stream().sorted().toList();
    }

    /** Returns the inventory's name for a node, or its address if the inventory has none. */
    String name(String address) {
        return Optional.ofNullable(byAddress.get(address)).map(Place::name).orElse(address);
    }

    List<Place> outside(Ring ring) {
        return addresses().stream()
                .filter(address -> ring.find(address).isEmpty())
                .map(byAddress::get)
                .toList();
    }

    private static Stream<Place> places(Cluster cluster, Datacenter datacenter, boolean planned) {
        return datacenter.nodes(cluster.name()).stream().flatMap(node -> place(node, datacenter, planned).stream());
    }

    private static Optional<Place> place(Node node, Datacenter datacenter, boolean planned) {
        return node.address().map(address -> new Place(node.name(), address, datacenter.name(), node.rack(), planned));
    }
}
