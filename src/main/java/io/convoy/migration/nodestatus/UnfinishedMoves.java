package io.convoy.migration.nodestatus;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.store.RunStore;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Set;

/**
 * Tells the probes which clusters have an active or an abandoned run, so that the others share one query a second. A
 * run that is missed because it has just begun has not changed its cluster yet.
 */
@Singleton
class UnfinishedMoves {

    private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    private final RunStore runs;
    private Set<String> clusters = Set.of();
    private long expiresAt = System.nanoTime();

    UnfinishedMoves(RunStore runs) {
        this.runs = runs;
    }

    synchronized boolean includes(ClusterName cluster) {
        if (System.nanoTime() - expiresAt >= 0) {
            clusters = Set.copyOf(runs.listClustersWithUnfinishedRun());
            expiresAt = System.nanoTime() + MAX_AGE_NANOS;
        }
        return clusters.contains(cluster.value());
    }
}
