package io.convoy.migration.nodestatus;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.Optional;

/** Finds a datacenter that an abandoned run has only partly removed. An active run refuses permits by itself meanwhile. */
@ApplicationScoped
class AbandonedRemovals {

    private final RunStore runs;

    AbandonedRemovals(RunStore runs) {
        this.runs = runs;
    }

    /** Asks the cluster, because the record of a restored run does not show how far it went. */
    Optional<String> findSchemaObstacle(Cluster cluster, StatusProbe probe) {
        return (cluster.kind() == ClusterKind.CASSANDRA && !probe.isSimulation() && isAbandoned(cluster))
                ? probe.findUnfinishedRemoval(cluster)
                : Optional.empty();
    }

    @Transactional
    boolean isAbandoned(Cluster cluster) {
        return runs.findLatestRun(cluster.name())
                .filter(run -> run.state() instanceof RunState.Abandoned)
                .isPresent();
    }
}
