package io.convoy.migration.nodestatus;

import io.convoy.common.base.ClusterName;
import io.convoy.common.database.IdleMode;
import io.convoy.inventory.model.Cluster;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Periodically queues a probe of the clusters that are being migrated or whose status was recently requested. It does
 * not wait for the probes, so that one slow cluster does not delay the others.
 */
@ApplicationScoped
class StatusMonitor {

    private final WatchedClusters watchedClusters;
    private final ClusterStatusEvaluator evaluator;
    private final StatusProbeRunner probeRunner;
    private final ProbedInventory inventory;
    private final NodeStatusConfig config;
    private final IdleMode idleMode;

    StatusMonitor(
            WatchedClusters watchedClusters,
            ClusterStatusEvaluator evaluator,
            StatusProbeRunner probeRunner,
            ProbedInventory inventory,
            NodeStatusConfig config,
            IdleMode idleMode) {
        this.idleMode = idleMode;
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
        Set<ClusterName> migrating = idleMode.isIdle() ? Set.of() : watchedClusters.clusters();
        List<ClusterName> requested = evaluator.findRecentlyRequested();
        if (!migrating.isEmpty() || !requested.isEmpty()) {
            var unused = probeRunner.probeInTurn(
                    selectDue(migrating, requested, inventory.current().clusters(), config.maxConcurrentProbes()));
        }
    }

    /**
     * Selects the clusters to probe in this round: every migrating cluster, and the least recently probed half of the
     * other requested clusters.
     *
     * @param requested the recently requested clusters, least recently probed first
     * @param minimum how many of the other requested clusters are selected even if that is more than half, because
     *     probing a few clusters in every round costs little
     */
    static List<Cluster> selectDue(
            Set<ClusterName> migrating, List<ClusterName> requested, Map<ClusterName, Cluster> inventory, int minimum) {
        List<ClusterName> others = requested.stream()
                .filter(name -> !migrating.contains(name) && inventory.containsKey(name))
                .toList();
        return Stream.concat(migrating.stream(), others.stream().limit(Math.max(minimum, (others.size() + 1) / 2)))
                .flatMap(name -> Stream.ofNullable(inventory.get(name)))
                .toList();
    }
}
