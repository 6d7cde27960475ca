package io.convoy.program.aftercare;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.plan.model.PlanNodes;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The Cassandra nodes or Kafka brokers that a migration has retired and added. ZooKeeper servers and MirrorMaker
 * workers are not among them.
 *
 * @param controllers the names of those nodes that are only KRaft controllers
 */
public record MovedNodes(
        List<PlannedNode> retired,
        List<PlannedNode> added,
        Set<String> retiredDatacenters,
        Set<String> addedDatacenters,
        Set<String> controllers) {
    /** Takes the nodes from the plan, or from the inventory if the plan names none, as on Kubernetes. */
    public static MovedNodes of(MovedCluster cluster) {
        PlanNodes planned =
                cluster.plan().outline().nodesOf(cluster.after().kind().word());
        Map<String, List<PlannedNode>> retired = new TreeMap<>(planned.retired());
        Map<String, List<PlannedNode>> added = new TreeMap<>(planned.added());
        if (retired.isEmpty() && !cluster.keepsSource()) {
            addFromInventory(retired, cluster.before().replacedDatacenters(), cluster.name());
        }
        if (added.isEmpty() && ExistingTarget.of(cluster.before()).isEmpty()) {
            addFromInventory(added, cluster.before().newDatacenters(), cluster.name());
        }
        return new MovedNodes(
                flatten(retired), flatten(added), retired.keySet(), added.keySet(), planned.controllers());
    }

    private static void addFromInventory(
            Map<String, List<PlannedNode>> nodes, List<Datacenter> datacenters, ClusterName cluster) {
        datacenters.forEach(datacenter -> nodes.put(
                datacenter.name(),
                datacenter.nodes(cluster).stream().map(PlannedNode::of).toList()));
    }

    private static List<PlannedNode> flatten(Map<String, List<PlannedNode>> nodes) {
        return nodes.values().stream().flatMap(List::stream).distinct().toList();
    }
}
