package io.convoy.sandbox;

import io.convoy.database.SandboxMode;
import io.convoy.execution.engine.RunService;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.nodestatus.ObservedNode;
import io.convoy.nodestatus.StatusProbe;
import jakarta.annotation.Priority;
import jakarta.inject.Singleton;
import java.util.List;

/**
 * Reports the nodes of a simulated cluster. Its {@code @Priority} makes it take precedence over the probes that connect
 * to real clusters.
 */
@Singleton
@Priority(1)
class SimulatedStatusProbe implements StatusProbe {

    private final SandboxMode sandbox;
    private final MigratedClusterStore migratedClusters;
    private final RunService runs;

    SimulatedStatusProbe(SandboxMode sandbox, MigratedClusterStore migratedClusters, RunService runs) {
        this.sandbox = sandbox;
        this.migratedClusters = migratedClusters;
        this.runs = runs;
    }

    @Override
    public boolean supports(Cluster cluster) {
        if (sandbox.isEnabled()) {
            return true;
        }
        // A cluster's migration target says whether the cluster is simulated. The inventory drops the target after the
        // migration, so a migrated cluster is judged by its former target.
        return SimulatedClusters.isUnreachable(cluster)
                && SimulatedClusters.isSimulated(
                        cluster.target().isPresent()
                                ? cluster
                                : migratedClusters.asPlanned(List.of(cluster)).get(0));
    }

    @Override
    public boolean isSimulation() {
        return true;
    }

    @Override
    public List<ObservedNode> observeNodes(Cluster cluster) {
        SimulatedMigration migration = cluster.newDatacenters().isEmpty()
                ? SimulatedMigration.NOT_STARTED
                : runs.findLatest(cluster.name())
                        .filter(run -> !run.state().isFinal())
                        .map(run -> SimulatedMigration.of(runs.listSteps(run)))
                        .orElse(SimulatedMigration.NOT_STARTED);
        return new SimulatedNodes(cluster, migration, sandbox.speed()).observe();
    }
}
