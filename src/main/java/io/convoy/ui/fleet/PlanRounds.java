package io.convoy.ui.fleet;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.database.KeyedTasksFactory;
import io.convoy.database.KeyedTasks;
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
 * Creates plans for many clusters, a few at a time, because each one has to read its cluster. The caller waits for a
 * limited time, after which the remaining plans are created in the background.
 */
@Singleton
class PlanRounds {

    private static final int AT_ONCE = 4;
    private static final int PATIENCE_SECONDS = 20;

    private final PlanService plans;
    private final KeyedTasks<Integer> lanes;

    PlanRounds(PlanService plans, KeyedTasksFactory background) {
        this.plans = plans;
        this.lanes = background.create("Creating plans in worker");
    }

    BulkResult make(List<ClusterName> clusters, Actor by) {
        Queue<ClusterName> waiting = new ConcurrentLinkedQueue<>(clusters);
        Map<ClusterName, Optional<String>> ends = new ConcurrentHashMap<>();
        CompletableFuture<?>[] work = IntStream.range(0, AT_ONCE)
                .mapToObj(lane -> lanes.submitAfterCurrent(lane, () -> make(waiting, ends, by)))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.allOf(work)
                .completeOnTimeout(null, PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
        return new BulkResult(clusters, ends);
    }

    private void make(Queue<ClusterName> waiting, Map<ClusterName, Optional<String>> ends, Actor by) {
        for (ClusterName next = waiting.poll(); next != null; next = waiting.poll()) {
            ClusterName cluster = next;
            ends.put(cluster, BulkResult.attempt(cluster, () -> plans.createPlan(cluster, by)));
        }
    }
}
