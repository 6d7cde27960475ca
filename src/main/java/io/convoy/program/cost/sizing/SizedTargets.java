package io.convoy.program.cost.sizing;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.CountedNodes;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.targets.NewDatacenters;
import io.convoy.inventory.targets.TargetField;
import io.convoy.program.cost.sizing.Sizing.DatacenterSizing;
import io.convoy.program.cost.sizing.Sizing.MachineChoice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Writes the nodes that a {@link Sizing} proposes into a cluster's migration target. Only the types, numbers and disks of the
 * new nodes change.
 */
public final class SizedTargets {
    private SizedTargets() {}

    /**
     * Returns the cluster with the proposed nodes, or throws a {@code Refusal} if a datacenter has no usable proposal.
     */
    public static Cluster apply(Cluster cluster, Sizing sizing) {
        MigrationTarget target = cluster.target()
                .filter(found -> !found.datacenters().isEmpty())
                .orElseThrow(() ->
                        Refusal.conflict("Cluster " + cluster.name() + " has no target datacenter: import one first"));
        List<TargetDatacenter> resized = IntStream.range(0, target.datacenters().size())
                .mapToObj(index -> resize(
                        cluster,
                        target.datacenters().get(index),
                        sizing.datacenters().get(index)))
                .toList();
        Optional<MigrationTarget> sized = Optional.of(target.withDatacenters(resized));
        return cluster.match(
                cassandra -> new CassandraCluster(cluster.profile(), cluster.datacenters(), cluster.access(), sized),
                kafka -> new KafkaCluster(
                        cluster.profile(), cluster.datacenters(), cluster.access(), sized, kafka.metadata()));
    }

    private static TargetDatacenter resize(Cluster cluster, TargetDatacenter target, DatacenterSizing sizing) {
        Datacenter datacenter = target.datacenter();
        String subject = "Datacenter " + datacenter.name() + " of " + cluster.name();
        MachineChoice choice = sizing.proposal()
                .orElseThrow(() -> Refusal.conflict(subject + " has no proposal. " + String.join(" ", sizing.notes())));
        if (choice.nodes() != datacenter.nodeCount() && datacenter.layout() instanceof NamedNodes) {
            throw Refusal.conflict(subject + " names its nodes, and the proposal has " + choice.nodesPerRack()
                    + " in each rack: add or remove nodes in the inventory first");
        }
        if (choice.nodesPerRack() > CountedNodes.Group.MAX_NODES) {
            throw Refusal.conflict(subject + " would need " + choice.describe()
                    + ", more than an inventory can hold: check its dataSize and labels");
        }
        return new TargetDatacenter(
                new NewDatacenters(cluster)
                        .revise(
                                datacenter,
                                Map.of(
                                        TargetField.NODE_SIZE,
                                        choice.type(),
                                        TargetField.NODES,
                                        String.valueOf(choice.nodes()))),
                target.replaces(),
                choice.attachedDiskBytes().map(ByteSize::new));
    }
}
