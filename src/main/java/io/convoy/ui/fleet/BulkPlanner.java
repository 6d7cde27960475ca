package io.convoy.ui.fleet;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.database.KeyedTasks;
import io.convoy.database.KeyedTasksFactory;
import io.convoy.plan.review.PlanService;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Creates plans for many clusters, a few at a time, because planning has to query each live cluster. The caller waits
 * for a limited time, after which the remaining plans are created in the background.
 */
@Singleton
class BulkPlanner {

    private static final int CONCURRENCY = 4;
    private static final int TIMEOUT_SECONDS = 20;

    private final PlanService plans;
    /**
     * The background workers, keyed by number. Tasks with the same key run one after another, so concurrent requests
     * share the same {@code CONCURRENCY} workers.
     */
    private final KeyedTasks<Integer> workers;

    BulkPlanner(PlanService plans, KeyedTasksFactory tasksFactory) {
        this.plans = plans;
        this.workers = tasksFactory.create("Creating plans in worker");
    }

    BulkResult planAll(List<ClusterName> clusters, Actor actor) {
        Queue<ClusterName> queue = new ConcurrentLinkedQueue<>(clusters);
        Map<ClusterName, Optional<String>> errorsByCluster = new ConcurrentHashMap<>();
        CompletableFuture<?>[] futures = IntStream.range(0, CONCURRENCY)
                .mapToObj(worker ->
                        workers.submitAfterCurrent(worker, () -> planQueuedClusters(queue, errorsByCluster, actor)))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(futures)
                .completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
        return new BulkResult(clusters, errorsByCluster);
    }

    private void planQueuedClusters(
            Queue<ClusterName> queue, Map<ClusterName, Optional<String>> errorsByCluster, Actor actor) {
        for (ClusterName next = queue.poll(); next != null; next = queue.poll()) {
            ClusterName cluster = next;
            errorsByCluster.put(cluster, BulkResult.runAndCatch(cluster, () -> plans.createPlan(cluster, actor)));
        }
    }
}
