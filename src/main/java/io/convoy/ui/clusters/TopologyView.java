package io.convoy.ui.clusters;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.convoy.nodestatus.NodeStatus;
import io.convoy.ui.page.StateStyle;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The nodes of a cluster, grouped by datacenter and rack for display. */
record TopologyView(List<DatacenterView> datacenters) {

    /** The nodes of one Cassandra datacenter, or the Kafka brokers in one region, grouped by rack. */
    record DatacenterView(String name, int nodes, long available, List<RackView> racks) {}

    /** The nodes in one rack or availability zone. */
    record RackView(String name, List<NodeView> nodes) {}

    /** One node on the cluster page. */
    record NodeView(NodeStatus status) {

        public StateStyle style() {
            return StateStyle.ofNode(status.lifecycle().name());
        }

        /** Returns the kind of the node's current operation, or an empty string if it is idle. */
        public String operation() {
            return status.operation().map(operation -> operation.kind()).orElse("");
        }

        /** Returns the operation's progress in percent, or null if it is not measured. */
        public @Nullable Long percent() {
            return status.operation()
                    .filter(operation -> operation.progress().isPresent())
                    .map(operation -> Math.round(operation.progress().getAsDouble() * 100))
                    .orElse(null);
        }
    }

    static TopologyView of(List<NodeStatus> nodes) {
        return new TopologyView(
                nodes.stream().collect(groupingBy(NodeStatus::datacenter, TreeMap::new, toList())).entrySet().stream()
                        .map(datacenter -> toDatacenterView(datacenter.getKey(), datacenter.getValue()))
                        .toList());
    }

    private static DatacenterView toDatacenterView(String name, List<NodeStatus> nodes) {
        return new DatacenterView(
                name,
                nodes.size(),
                nodes.stream().filter(NodeStatus::fullyAvailable).count(),
                nodes.stream().collect(groupingBy(NodeStatus::rack, TreeMap::new, toList())).entrySet().stream()
                        .map(rack -> new RackView(
                                rack.getKey(),
                                rack.getValue().stream().map(NodeView::new).toList()))
                        .toList());
    }
}
