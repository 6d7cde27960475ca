package io.convoy.program.rules.selection;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.TypicalSteps;
import java.time.Duration;
import java.util.Map;

/**
 * The properties of a cluster that determine its wave, its use of concurrency limits and when its migration may start.
 *
 * @param traits its kind, regions, labels and other properties that selectors match
 * @param nodes the number of new nodes, or the current node count if the migration adds none
 * @param dataBytes the data size including all replicas, or 0 if unknown
 * @param pace the pace for {@link #expected()}
 */
public record SchedulingSubject(
        ClusterName name, ClusterTraits traits, int nodes, long dataBytes, MoveEstimate estimate, DurationModel pace) {

    public static SchedulingSubject of(Cluster cluster, DurationModel durationModel) {
        int newNodeCount = cluster.target().stream()
                .flatMap(target -> target.datacenters().stream())
                .map(MigrationTarget.TargetDatacenter::datacenter)
                .mapToInt(io.convoy.inventory.model.Datacenter::nodeCount)
                .sum();
        int nodes = newNodeCount == 0 ? cluster.nodeCount() : newNodeCount;
        long bytes =
                cluster.dataSize().map(io.convoy.common.base.ByteSize::bytes).orElse(0L);
        MoveEstimate estimate = new MoveEstimate(
                () -> TypicalSteps.listFor(cluster),
                GateWaits.of(cluster),
                bytes / Math.max(1, nodes),
                cluster.target().flatMap(MigrationTarget::throttle).isPresent());
        return new SchedulingSubject(cluster.name(), ClusterTraits.of(cluster), nodes, bytes, estimate, durationModel);
    }

    /** Returns the length of the migration without windows and weekends. */
    public Duration expected() {
        return estimate.estimateTotal(pace);
    }

    /** Returns whether this cluster was read from the inventory. It is false for a placeholder, which has no kind. */
    public boolean isImported() {
        return !traits.valuesIn(Dimension.KIND).isEmpty();
    }

    /** Creates a placeholder for a cluster that a wave lists by name but the inventory lacks. */
    public static SchedulingSubject notInInventory(ClusterName name) {
        return new SchedulingSubject(
                name,
                new ClusterTraits(Map.of(Dimension.FLEET, java.util.Set.of("fleet"))),
                0,
                0,
                new MoveEstimate(TypicalSteps::listForUnknownCluster, GateWaits.WITHOUT_WAIVERS, 0, false),
                DurationModel.DEFAULT);
    }
}
