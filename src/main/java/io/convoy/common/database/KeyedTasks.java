package io.convoy.common.database;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jboss.logging.Logger.Level;

/**
 * Runs recurring tasks for many keys, such as clusters, runs or webhook receivers.
 *
 * <ul>
 * <li>Each key has at most one task at a time, on its own thread, so a task that hangs or fails does not delay other
 * keys.
 * <li>A failure is logged as a warning at most once a minute per key. The caller is responsible for submitting the task
 * again.
 * <li>Failures of Convoy's database are reported once for all keys by {@link DatabaseOutageReporter}.
 * </ul>
 */
public final class KeyedTasks<K> {

    private static final Logger LOG = Logger.getLogger(KeyedTasks.class);

    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

    private final String description;
    private final Executor executor;
    private final BooleanSupplier isStopping;
    private final Consumer<DatabaseFailure> databaseFailureListener;
    private final Map<K, CompletableFuture<Void>> runningTasks = new ConcurrentHashMap<>();
    private final Map<K, Long> lastLoggedNanos = new ConcurrentHashMap<>();

    /**
     * Creates a group of tasks of one kind.
     *
     * @param description names the task in log messages, where the key is appended to it
     */
    public KeyedTasks(String description, Executor executor, Consumer<DatabaseFailure> databaseFailureListener) {
        this(description, executor, databaseFailureListener, () -> false);
    }

    /** Creates a group whose tasks may outlive the database. Their failures are not reported while the server stops. */
    KeyedTasks(
            String description,
            Executor executor,
            Consumer<DatabaseFailure> databaseFailureListener,
            BooleanSupplier isStopping) {
        this.isStopping = isStopping;
        this.description = description;
        this.executor = executor;
        this.databaseFailureListener = databaseFailureListener;
    }

    /** Starts the task asynchronously, unless a task is already running for the key. */
    public void submitIfIdle(K key, Runnable task) {
        CompletableFuture<Void> unused = submitOrJoin(key, task);
    }

    /**
     * Like {@link #submitIfIdle}, but returns a future that completes when the key's running task ends, whether it is
     * this task or an earlier one, and whether or not it succeeds.
     */
    public CompletableFuture<Void> submitOrJoin(K key, Runnable task) {
        CompletableFuture<Void> completion = new CompletableFuture<>();
        return tryStart(key, task, completion).orElse(completion);
    }

    /** Always runs the task. If another task is running for the key, this one starts when that one has ended. */
    public CompletableFuture<Void> submitAfterCurrent(K key, Runnable task) {
        CompletableFuture<Void> completion = new CompletableFuture<>();
        return tryStart(key, task, completion)
                .map(runningTask -> runningTask.thenCompose(ignored -> submitAfterCurrent(key, task)))
                .orElse(completion);
    }

    /**
     * Starts the task and returns empty if the key is idle. Otherwise it starts nothing and returns the running task's
     * future.
     */
    private Optional<CompletableFuture<Void>> tryStart(K key, Runnable task, CompletableFuture<Void> completion) {
        CompletableFuture<Void> runningTask = runningTasks.putIfAbsent(key, completion);
        if (runningTask != null) {
            return Optional.of(runningTask);
        }
        try {
            executor.execute(() -> runTask(key, task, completion));
        } catch (RejectedExecutionException e) {
            markFinished(key, completion);
        }
        return Optional.empty();
    }

    /** Returns a live view of the keys that have a running task. */
    public Set<K> runningKeys() {
        return runningTasks.keySet();
    }

    private void runTask(K key, Runnable task, CompletableFuture<Void> completion) {
        try {
            task.run();
            lastLoggedNanos.remove(key);
        } catch (RuntimeException e) {
            if (isStopping.getAsBoolean()) {
                LOG.debugf(e, "%s %s was cut off by the shutdown", description, key);
            } else {
                DatabaseFailure.findIn(e).ifPresentOrElse(databaseFailureListener, () -> logFailure(key, e));
            }
        } finally {
            markFinished(key, completion);
        }
    }

    private void markFinished(K key, CompletableFuture<Void> completion) {
        runningTasks.remove(key);
        completion.complete(null);
    }

    private void logFailure(K key, RuntimeException e) {
        long now = System.nanoTime();
        Long previousNanos = lastLoggedNanos.get(key);
        boolean shouldWarn = previousNanos == null || now - previousNanos >= LOG_INTERVAL.toNanos();
        if (shouldWarn) {
            lastLoggedNanos.put(key, now);
        }
        LOG.logf(shouldWarn ? Level.WARN : Level.DEBUG, e, "%s %s failed; Convoy tries again", description, key);
    }
}
