package io.convoy.execution.latency;

import io.convoy.execution.run.ClientLatency;
import io.convoy.execution.run.LatencyProbe;
import io.convoy.inventory.model.Cluster;
import jakarta.annotation.Priority;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Takes precedence over the real probes in Quarkus tests, which would connect to the made-up addresses of clusters in runs. */
@Priority(100)
@Singleton
class SilentLatencyProbe implements LatencyProbe {

    @Override
    public boolean supportsCluster(Cluster cluster) {
        return true;
    }

    @Override
    public Optional<ClientLatency> readLatency(Cluster cluster) {
        return Optional.empty();
    }
}
