package io.convoy.plan.review;

import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.database.DatabaseFailure;
import io.convoy.database.KeyedTasks;
import io.convoy.database.KeyedTasksFactory;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jboss.logging.Logger;

/**
 * Applies an action that contacts each live cluster to many clusters, a few at a time. A failure does not stop the
 * other clusters. The result holds the error of each finished cluster, which is empty on success.
 */
@Singleton
public class ClusterBatchRunner {

    private static final Logger LOG = Logger.getLogger(ClusterBatchRunner.class);
    private static final int CONCURRENCY = 4;
    private static final int TIMEOUT_SECONDS = 20;

    /** Tasks with the same key run one after another, so concurrent requests share the same workers. */
    private final KeyedTasks<Integer> backgroundWorkers;

    private final KeyedTasks<Integer> foregroundWorkers;

    ClusterBatchRunner(KeyedTasksFactory tasksFactory) {
        backgroundWorkers = tasksFactory.create("A batch of clusters in background worker");
        foregroundWorkers = tasksFactory.create("A batch of clusters in worker");
    }

    /** Waits for a limited time, after which the clusters that are not in the result continue in the background. */
    public Map<ClusterName, Optional<String>> runAll(List<ClusterName> clusters, Consumer<ClusterName> action) {
        Map<ClusterName, Optional<String>> errors = new ConcurrentHashMap<>();
        awaitUntilTimeout(submit(backgroundWorkers, new ConcurrentLinkedQueue<>(clusters), action, errors));
        return Map.copyOf(errors);
    }

    /** Begins clusters for a limited time and waits for those. Nothing continues after this method has returned. */
    public Map<ClusterName, Optional<String>> runUntilTimeout(
            List<ClusterName> clusters, Consumer<ClusterName> action) {
        Map<ClusterName, Optional<String>> errors = new ConcurrentHashMap<>();
        Queue<ClusterName> queue = new ConcurrentLinkedQueue<>(clusters);
        CompletableFuture<Void> end = submit(foregroundWorkers, queue, action, errors);
        awaitUntilTimeout(end);
        queue.clear();
        end.join();
        return Map.copyOf(errors);
    }

    private static CompletableFuture<Void> submit(
            KeyedTasks<Integer> workers,
            Queue<ClusterName> queue,
            Consumer<ClusterName> action,
            Map<ClusterName, Optional<String>> errors) {
        Runnable drainQueue = () -> {
            for (ClusterName next = queue.poll(); next != null; next = queue.poll()) {
                ClusterName cluster = next;
                errors.put(cluster, runAndCatch(cluster, () -> action.accept(cluster)));
            }
        };
        return CompletableFuture.allOf(IntStream.range(0, CONCURRENCY)
                .mapToObj(worker -> workers.submitAfterCurrent(worker, drainQueue))
                .toArray(CompletableFuture[]::new));
    }

    private static void awaitUntilTimeout(CompletableFuture<Void> end) {
        end.copy().completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    /** Runs the action for one cluster and returns its error message, if any. Database failures are rethrown. */
    public static Optional<String> runAndCatch(ClusterName cluster, Runnable action) {
        try {
            action.run();
            return Optional.empty();
        } catch (Refusal refusal) {
            return Optional.of(refusal.detail());
        } catch (RuntimeException failure) {
            if (DatabaseFailure.findIn(failure).isPresent()) {
                throw failure;
            }
            LOG.errorf(failure, "A bulk action failed for %s; it continues with the other clusters", cluster);
            return Optional.of("Internal error: see the server log");
        }
    }
}
