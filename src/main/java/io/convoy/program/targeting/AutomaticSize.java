package io.convoy.program.targeting;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.targets.NewDatacenters;
import io.convoy.inventory.targets.TargetField;
import io.convoy.program.cost.prices.Location;
import io.convoy.program.cost.sizing.ClusterSizer;
import io.convoy.program.cost.sizing.Sizing.DatacenterSizing;
import io.convoy.program.cost.sizing.Sizing.MachineChoice;
import io.convoy.program.cost.sizing.Workload;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Applies {@code nodeSize: auto} to one cluster's new datacenters, and adds to {@code notes} what the operator should check. */
record AutomaticSize(Cluster cluster, ClusterSizer sizer, Set<String> notes) {

    /**
     * Returns the datacenter with its machines, or unchanged if none can be chosen.
     *
     * @param approved the datacenter of the approved plan. Its machines stay while they suffice, so that neither new prices nor a
     *     new release make that plan stale.
     */
    TargetDatacenter apply(TargetDatacenter planned, boolean hasFixedCount, Optional<TargetDatacenter> approved) {
        Datacenter source = cluster.findSourceOf(planned);
        Datacenter target = planned.datacenter();
        notes.addAll(Workload.of(cluster, source).problems());
        DatacenterSizing sizing = sizer.size(cluster.withSections(
                        cluster.profile(),
                        cluster.datacenters(),
                        Optional.of(new MigrationTarget(
                                cluster.kind().defaultStrategy(), List.of(planned), Optional.empty()))))
                .datacenters()
                .get(0);
        Optional<MachineChoice> choice =
                sizing.proposal().filter(proposal -> !hasFixedCount || proposal.nodes() == target.nodeCount());
        Optional<TargetDatacenter> proposed = choice.map(found -> withMachines(
                planned, found.type(), found.nodes(), found.attachedDiskBytes().map(ByteSize::new)));
        Optional<TargetDatacenter> kept = approved.filter(old -> Location.of(old.datacenter())
                                .equals(Location.of(target))
                        && old.datacenter().racks().size() == target.racks().size()
                        && (!hasFixedCount || old.datacenter().nodeCount() == target.nodeCount())
                        && sizer.isSufficient(cluster, source, old))
                .map(old -> withMachines(
                        planned,
                        old.datacenter().nodeSizes().findFirst().orElseThrow(),
                        old.datacenter().nodeCount(),
                        old.diskSize()));
        if (kept.isPresent() && !kept.equals(proposed)) {
            notes.add(
                    "The machines of the approved plan are kept. To size them anew, withdraw the approval and save the rules again.");
            return kept.get();
        }
        choice.ifPresentOrElse(
                found -> notes.addAll(sizer.describeChanges(source, target, found)),
                () -> notes.add("No size was chosen. "
                        + (sizing.proposal().isPresent()
                                ? "The proposed types need more nodes than the target states."
                                : String.join(" ", sizing.notes()))));
        return proposed.orElse(planned);
    }

    private TargetDatacenter withMachines(TargetDatacenter planned, String type, int nodes, Optional<ByteSize> disk) {
        return new TargetDatacenter(
                new NewDatacenters(cluster)
                        .revise(
                                planned.datacenter(),
                                Map.of(
                                        TargetField.NODE_SIZE,
                                        type,
                                        TargetField.NODES,
                                        TargetField.NODES.parse(String.valueOf(nodes)))),
                planned.replaces(),
                planned.diskSize().or(() -> disk));
    }
}
