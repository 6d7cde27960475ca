package io.convoy.wave.admission;

import io.convoy.base.ClusterName;
import io.convoy.execution.engine.Runs;
import io.convoy.execution.run.Run;
import io.convoy.nodestatus.Watched;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Set;
import java.util.stream.Collectors;

/** Selects the clusters with an active run for node status monitoring. */
@ApplicationScoped
class RunningClusters implements Watched {

    private final Runs runs;

    RunningClusters(Runs runs) {
        this.runs = runs;
    }

    @Override
    public Set<ClusterName> clusters() {
        return runs.active().stream().map(Run::cluster).collect(Collectors.toUnmodifiableSet());
    }
}
