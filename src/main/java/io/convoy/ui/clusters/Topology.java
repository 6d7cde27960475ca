package io.convoy.ui.clusters;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.convoy.nodestatus.NodeStatus;
import io.convoy.ui.page.Look;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The nodes of a cluster, grouped by datacenter and rack for display. */
record Topology(List<Datacenter> datacenters) {

    /** A datacenter, or the brokers in one region. */
    record Datacenter(String name, int nodes, long available, List<Rack> racks) {}

    /** A rack, or an availability zone. */
    record Rack(String name, List<Node> nodes) {}

    /** One node on the cluster page. */
    record Node(NodeStatus status) {

        public Look look() {
            return Look.ofNode(status.lifecycle().name());
        }

        /** Returns the kind of the node's current operation, or an empty string if it is idle. */
        public String operation() {
            return status.operation().map(busy -> busy.kind()).orElse("");
        }

        /** Returns the operation's progress in percent, or null if it is not measured. */
        public @Nullable Long percent() {
            return status.operation()
                    .filter(busy -> busy.progress().isPresent())
                    .map(busy -> Math.round(busy.progress().getAsDouble() * 100))
                    .orElse(null);
        }
    }

    static Topology of(List<NodeStatus> nodes) {
        return new Topology(
                nodes.stream().collect(groupingBy(NodeStatus::datacenter, TreeMap::new, toList())).entrySet().stream()
                        .map(datacenter -> datacenter(datacenter.getKey(), datacenter.getValue()))
                        .toList());
    }

    private static Datacenter datacenter(String name, List<NodeStatus> nodes) {
        return new Datacenter(
                name,
                nodes.size(),
                nodes.stream().filter(NodeStatus::fullyAvailable).count(),
                nodes.stream().collect(groupingBy(NodeStatus::rack, TreeMap::new, toList())).entrySet().stream()
                        .map(rack -> new Rack(
                                rack.getKey(),
                                rack.getValue().stream().map(Node::new).toList()))
                        .toList());
    }
}
