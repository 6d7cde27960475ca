package io.convoy.migration.execution.drift;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.store.ClusterUsageCheck;
import io.convoy.migration.execution.store.RehearsalRunStore;
import io.convoy.migration.execution.store.RunStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;

/** Reports a cluster with an active run as in use, so that its inventory entry stays as the run's plan expects. */
@ApplicationScoped
class ActiveRunUsageCheck implements ClusterUsageCheck {

    private final RunStore store;
    private final RehearsalRunStore rehearsals;

    ActiveRunUsageCheck(RunStore store, RehearsalRunStore rehearsals) {
        this.store = store;
        this.rehearsals = rehearsals;
    }

    @Override
    public List<ClusterName> listClustersInUse() {
        return store.listClustersWithActiveRun();
    }

    @Override
    public Optional<String> findUsage(ClusterName cluster) {
        return store.findActiveRun(cluster)
                .map(run -> "run " + run.id()
                        + (rehearsals.isRehearsal(run.id())
                                ? " is rehearsing its move (convoy rehearsal --reset " + cluster + " ends that)"
                                : " is moving it"));
    }
}
