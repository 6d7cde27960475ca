package io.convoy.migration.nodestatus;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.store.AbandonedMoves;
import io.convoy.migration.schema.permits.SchemaPermission;
import io.convoy.migration.schema.permits.SchemaPermissions;
import io.convoy.simulation.Beans;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Decides a request for a permit in a simulation as the server does, but without its cache of node statuses. */
public final class CurrentPermission {

    private CurrentPermission() {}

    public static SchemaPermission read(Beans beans, Cluster cluster) {
        Instant now = VirtualTime.now();

        return Verdict.of(
                        probe(beans, cluster, now).mergeInto(ClusterObservation.NONE, List.of()),
                        beans.get(SchemaPermissions.class).permissionFor(cluster.name()),
                        now,
                        Duration.ofSeconds(10))
                .schemaChanges();
    }

    private static ProbeResult probe(Beans beans, Cluster cluster, Instant now) {
        try {
            List<ObservedNode> nodes = beans.get(UnfilledDatacenters.class)
                    .markUnfilled(cluster, beans.get(StatusProbe.class).observeNodes(cluster));
            return new ProbeResult(
                    cluster,
                    now,
                    nodes,
                    Optional.empty(),
                    false,
                    beans.get(AbandonedMoves.class).find(cluster.name()).flatMap(move -> beans.get(StatusProbe.class)
                            .findUnfinishedRemoval(cluster)));
        } catch (RuntimeException e) {
            return ProbeResult.failed(cluster, now, e.toString());
        }
    }
}
