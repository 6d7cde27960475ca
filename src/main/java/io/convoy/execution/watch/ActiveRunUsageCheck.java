package io.convoy.execution.watch;

import io.convoy.base.ClusterName;
import io.convoy.execution.store.RunStore;
import io.convoy.inventory.store.ClusterUsageCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/** Reports a cluster with an active run as in use, so that its inventory entry stays as the run's plan expects. */
@ApplicationScoped
class ActiveRunUsageCheck implements ClusterUsageCheck {

    private final RunStore store;

    ActiveRunUsageCheck(RunStore store) {
        this.store = store;
    }

    @Override
    public Optional<String> findUsage(ClusterName cluster) {
        return store.findActiveRun(cluster).map(run -> "run " + run.id() + " is moving it");
    }
}
