package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import io.convoy.inventory.store.InventoryStore;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Periodically starts a probe of every cluster that is being migrated or whose status was recently requested. It does
 * not wait for the probes, so that one slow cluster does not delay the other clusters.
 *
 * <p>{@code config.looksAtOnce()} is the maximum number of clusters that are probed at the same time.
 */
@ApplicationScoped
class StatusMonitor {

    private final WatchedClusters watchedClusters;
    private final ClusterStatusEvaluator evaluator;
    private final StatusProbeRunner probeRunner;
    private final InventoryStore inventory;
    private final NodeStatusConfig config;

    StatusMonitor(
            WatchedClusters watchedClusters,
            ClusterStatusEvaluator evaluator,
            StatusProbeRunner probeRunner,
            InventoryStore inventory,
            NodeStatusConfig config) {
        this.watchedClusters = watchedClusters;
        this.evaluator = evaluator;
        this.probeRunner = probeRunner;
        this.inventory = inventory;
        this.config = config;
    }

    @Scheduled(
            identity = "node-status",
            every = "{convoy.node-status.every:2s}",
            concurrentExecution = ConcurrentExecution.SKIP)
    void startDueProbes() {
        Set<ClusterName> dueClusters = new LinkedHashSet<>(watchedClusters.clusters());
        dueClusters.addAll(evaluator.findRecentlyRequested());
        dueClusters.stream()
                .limit(Math.max(0, config.looksAtOnce() - probeRunner.countRunningProbes()))
                .forEach(name -> inventory.find(name).ifPresent(probeRunner::startProbe));
    }
}
