package io.convoy.migration.nodestatus;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.store.RunStore;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;

/**
 * Tells the probes which clusters have an active or an abandoned run, so that the others share one query a second. A
 * run that is missed because it has just begun has not changed its cluster yet.
 */
@Singleton
class UnfinishedMoves {

    private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    private final RunStore runs;
    private Map<String, Boolean> clusters = Map.of();
    private long expiresAt = System.nanoTime();

    UnfinishedMoves(RunStore runs) {
        this.runs = runs;
    }

    boolean includes(ClusterName cluster) {
        return read().containsKey(cluster.value());
    }

    /** Such a run may have left a datacenter partly removed. An active run refuses permits by itself during its own removals. */
    boolean hasAbandonedRun(ClusterName cluster) {
        return read().getOrDefault(cluster.value(), false);
    }

    private synchronized Map<String, Boolean> read() {
        if (System.nanoTime() - expiresAt >= 0) {
            clusters = runs.findClustersWithUnfinishedRun();
            expiresAt = System.nanoTime() + MAX_AGE_NANOS;
        }
        return clusters;
    }
}
