package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import io.convoy.nodestatus.WatchedClusters;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;
import java.util.stream.Collectors;

/** Selects the clusters with an active run for node status monitoring. */
@ApplicationScoped
class RunningClusters implements WatchedClusters {

    private final RunService runs;

    RunningClusters(RunService runs) {
        this.runs = runs;
    }

    @Override
    public Set<ClusterName> clusters() {
        return runs.listActive().stream().map(Run::cluster).collect(Collectors.toUnmodifiableSet());
    }
}
