package io.convoy.engine.cassandra.reaper;

import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.AddReaperSeeds;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Adds the new nodes to the seed hosts of Reaper, Cassandra's repair scheduler. This must happen before the old nodes
 * leave, because Reaper accepts new seeds only while an old one responds.
 */
@Singleton
final class AddReaperSeedsHandler implements StatelessHandler<AddReaperSeeds> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final CassandraConnections connections;
    private final ReaperPauseLeases reaperLeases;

    AddReaperSeedsHandler(CassandraConnections connections, ReaperPauseLeases reaperLeases) {
        this.connections = connections;
        this.reaperLeases = reaperLeases;
    }

    @Override
    public Outcome advance(AddReaperSeeds step, StepContext context) {
        Cluster cluster = context.cluster();
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        Ring ring = Ring.of(clusterConnections);
        Optional<ReaperSeeds> seeds = reaperLeases
                .connectToSourceReaper(cluster)
                .flatMap(reaper -> reaper.findClusterName(ring.clusterName())
                        .map(name -> new ReaperSeeds(reaper, name, Optional.empty())));
        if (seeds.isEmpty()) {
            return Outcome.done("The inventory names no Reaper that knows the cluster " + ring.clusterName());
        }
        return ReaperSeeds.listLiveNodes(clusterConnections, ring, step.datacenter()).stream()
                .findFirst()
                .map(address ->
                        Outcome.done(seeds.get().offer(address, ReaperSeeds.jmxPortOf(cluster, context.direction()))))
                .orElseGet(() -> Outcome.waiting(
                        "No node of " + step.datacenter() + " is up for Reaper to connect to", POLL_INTERVAL));
    }
}
