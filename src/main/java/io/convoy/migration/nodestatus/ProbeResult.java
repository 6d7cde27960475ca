package io.convoy.migration.nodestatus;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What one probe has found, before it is merged with the stored observation.
 *
 * @param startedAt when the probe started
 * @param failure why the probe failed; {@code nodes} is then empty
 * @param schemaObstacle why schema changes would fail even if all nodes are available
 */
record ProbeResult(
        Cluster cluster,
        Instant startedAt,
        List<ObservedNode> nodes,
        Optional<String> failure,
        boolean simulated,
        Optional<String> schemaObstacle) {

    static ProbeResult failed(Cluster cluster, Instant startedAt, String reason) {
        return new ProbeResult(cluster, startedAt, List.of(), Optional.of(reason), false, Optional.empty());
    }

    /**
     * Returns the observation that replaces the previous one, or the previous one if its probe started later.
     *
     * @param formerDatacenters the datacenters from before the cluster's last migration
     */
    ClusterObservation mergeInto(ClusterObservation previous, List<Datacenter> formerDatacenters) {
        if (previous.asOf().filter(asOf -> !asOf.isBefore(startedAt)).isPresent()) {
            return previous;
        }
        // The invented nodes of a rehearsal, some of them deleted, say nothing about the real cluster.
        List<NodeStatus> previousNodes =
                previous.simulated().orElse(false) && !simulated ? List.of() : previous.nodes();
        NodeStatusMerger merger = new NodeStatusMerger(cluster, formerDatacenters, previousNodes, startedAt);
        ClusterObservation merged = failure.map(
                        reason -> ClusterObservation.ofFailure(startedAt, reason, merger.mergeFailure(reason)))
                .orElseGet(() -> ClusterObservation.of(startedAt, merger.mergeObservation(nodes))
                        .withSchemaObstacle(schemaObstacle));
        return simulated ? merged.asSimulated() : merged;
    }
}
