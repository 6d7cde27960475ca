package io.convoy.database;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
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

    private static final Duration TOLD_AGAIN_AFTER = Duration.ofMinutes(1);

    private final String work;
    private final Executor threads;
    private final Consumer<DatabaseTrouble> troubles;
    private final Map<K, CompletableFuture<Void>> underWay = new ConcurrentHashMap<>();
    private final Map<K, Long> toldAt = new ConcurrentHashMap<>();

    /**
     * Creates a group of tasks of one kind.
     *
     * @param description names the task in log messages, where the key is appended to it
     */
    public KeyedTasks(String work, Executor threads, Consumer<DatabaseTrouble> troubles) {
        this.work = work;
        this.threads = threads;
        this.troubles = troubles;
    }

    /** Starts the task asynchronously, unless a task is already running for the key. */
    public void begin(K key, Runnable task) {
        CompletableFuture<Void> unused = join(key, task);
    }

    /**
     * Like {@link #submitIfIdle}, but returns a future that completes when the key's running task ends, whether it is
     * this task or an earlier one, and whether or not it succeeds.
     */
    public CompletableFuture<Void> join(K key, Runnable task) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        return start(key, task, end).orElse(end);
    }

    /** Always runs the task. If another task is running for the key, this one starts when that one has ended. */
    public CompletableFuture<Void> follow(K key, Runnable task) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        return start(key, task, end)
                .map(present -> present.thenCompose(over -> follow(key, task)))
                .orElse(end);
    }

    /**
     * Starts the task and returns empty if the key is idle. Otherwise it starts nothing and returns the running task's
     * future.
     */
    private Optional<CompletableFuture<Void>> start(K key, Runnable task, CompletableFuture<Void> end) {
        CompletableFuture<Void> present = underWay.putIfAbsent(key, end);
        if (present != null) {
            return Optional.of(present);
        }
        try {
            threads.execute(() -> perform(key, task, end));
        } catch (RejectedExecutionException e) {
            over(key, end);
        }
        return Optional.empty();
    }

    /** Returns a live view of the keys that have a running task. */
    public Set<K> underWay() {
        return underWay.keySet();
    }

    private void perform(K key, Runnable task, CompletableFuture<Void> end) {
        try {
            task.run();
            toldAt.remove(key);
        } catch (RuntimeException e) {
            DatabaseTrouble.in(e).ifPresentOrElse(troubles, () -> tell(key, e));
        } finally {
            over(key, end);
        }
    }

    private void over(K key, CompletableFuture<Void> end) {
        underWay.remove(key);
        end.complete(null);
    }

    private void tell(K key, RuntimeException e) {
        long now = System.nanoTime();
        Long before = toldAt.get(key);
        boolean isTime = before == null || now - before >= TOLD_AGAIN_AFTER.toNanos();
        if (isTime) {
            toldAt.put(key, now);
        }
        LOG.logf(isTime ? Level.WARN : Level.DEBUG, e, "%s %s failed; Convoy tries again", work, key);
    }
}
