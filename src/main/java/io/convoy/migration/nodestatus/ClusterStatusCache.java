package io.convoy.migration.nodestatus;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.DaemonThreads;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/**
 * Serves cluster statuses from memory. One thread does the database work for all clients:
 *
 * <ol>
 *   <li>It takes all requests that have arrived.
 *   <li>One query tells whether anything was committed. If so, a second tells which requested statuses are outdated.
 *   <li>It reloads these together, and answers the other requests from memory.
 * </ol>
 *
 * <p>The first query begins after its requests have arrived, so an answer reflects everything that any instance had
 * committed before the request. This relies on no notification or clock. If the query fails, so do its requests.
 */
@ApplicationScoped
class ClusterStatusCache {

    private static final Logger LOG = Logger.getLogger(ClusterStatusCache.class);

    /** The pause after each check for listeners, as a multiple of its duration. */
    private static final int PAUSE_FACTOR = 10;

    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(500).toNanos();
    private static final Duration HOUSEKEEPING_INTERVAL = Duration.ofSeconds(10);

    private record Request(
            List<ClusterName> clusters, boolean omitsStale, CompletableFuture<List<ClusterStatus>> answer) {
        Request narrow(Predicate<ClusterName> isFresh) {
            return omitsStale ? new Request(clusters.stream().filter(isFresh).toList(), false, answer) : this;
        }
    }

    private final ClusterStatusEvaluator evaluator;
    private final StatusChangeReader changes;
    private final NodeStatusConfig config;
    private final Map<ClusterName, StatusCacheEntry> entries = new ConcurrentHashMap<>();
    private final RequestBatches<Request> requests = new RequestBatches<>();
    private final AtomicBoolean hasListeners = new AtomicBoolean();
    private final Thread thread = DaemonThreads.named("status-cache").newThread(this::serveUntilStopped);
    private volatile boolean isStopping;
    private long listenersDueAt = System.nanoTime();
    private long housekeepingAt = System.nanoTime();
    private long lastCheckNanos;

    ClusterStatusCache(ClusterStatusEvaluator evaluator, DataSource database, NodeStatusConfig config) {
        this.evaluator = evaluator;
        this.changes = new StatusChangeReader(database);
        this.config = config;
    }

    void start(@Observes StartupEvent event) {
        thread.start();
    }

    void stop(@Observes ShutdownEvent event) {
        isStopping = true;
        thread.interrupt();
    }

    /** Returns the clusters' stored statuses in their order. What depends on the future must not block. */
    CompletableFuture<List<ClusterStatus>> read(List<ClusterName> clusters) {
        return submit(new Request(clusters, false, new CompletableFuture<>()));
    }

    /** Like {@link #read}, but leaves out stale statuses. Evaluating one before its probe would change its version twice. */
    CompletableFuture<List<ClusterStatus>> readFresh(List<ClusterName> clusters) {
        return submit(new Request(clusters, true, new CompletableFuture<>()));
    }

    private CompletableFuture<List<ClusterStatus>> submit(Request request) {
        requests.add(request);
        if (isStopping) {
            request.answer().cancel(false);
        }
        return request.answer();
    }

    long accessVersion() {
        return changes.accessVersion();
    }

    /** Stores probe results, and puts the resulting statuses into the existing entries, which saves reading them back. */
    void writeThrough(List<ProbeResult> results) {
        long readAt = System.nanoTime();
        publish(evaluator.recordResults(results), readAt);
    }

    private void publish(List<ClusterStatus> statuses, long readAt) {
        statuses.forEach(status ->
                Optional.ofNullable(entries.get(status.cluster())).ifPresent(entry -> entry.publish(status, readAt)));
    }

    /** See {@link StatusCacheEntry#addListener}. */
    Runnable addListener(ClusterName cluster, long knownVersion, Duration timeout, StatusListener listener) {
        Runnable cancel = touchEntry(cluster).addListener(knownVersion, timeout, listener);
        if (!hasListeners.getAndSet(true)) {
            // The request wakes the thread.
            var unused = read(List.of());
        }
        return cancel;
    }

    /** Finds or creates an entry and marks it as requested, atomically, so that no listener waits on an evicted entry. */
    private StatusCacheEntry touchEntry(ClusterName cluster) {
        return entries.compute(cluster, (name, existing) -> {
            StatusCacheEntry entry = existing == null ? new StatusCacheEntry() : existing;
            entry.recordRequest();
            return entry;
        });
    }

    private void serveUntilStopped() {
        try {
            while (!isStopping) {
                long housekeepingDueAt = housekeepingAt + HOUSEKEEPING_INTERVAL.toNanos();
                serve(requests.take(hasListeners.get() ? listenersDueAt : housekeepingDueAt));
                if (hasListeners.get() && System.nanoTime() - listenersDueAt >= 0) {
                    serveListeners();
                }
                if (System.nanoTime() - housekeepingDueAt >= 0) {
                    keepHouse();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            changes.disconnect();
            requests.takeNow().forEach(request -> request.answer().cancel(false));
        }
    }

    private void serve(List<Request> batch) {
        if (batch.isEmpty()) {
            return;
        }
        try {
            Map<ClusterName, StatusCacheEntry> requested = new HashMap<>();
            batch.forEach(
                    request -> request.clusters().forEach(name -> requested.computeIfAbsent(name, this::touchEntry)));
            Map<ClusterName, ClusterStatus> statuses = findUnchanged(requested);
            List<Request> narrowed = batch.stream()
                    .map(request -> request.narrow(name -> evaluator.isFresh(
                            Objects.requireNonNull(requested.get(name)).storedAsOf())))
                    .toList();
            answer(narrowed, statuses);
            Set<ClusterName> outdated = narrowed.stream()
                    .flatMap(request -> request.clusters().stream())
                    .filter(name -> !statuses.containsKey(name))
                    .collect(Collectors.toSet());
            if (!outdated.isEmpty()) {
                reload(outdated).forEach(status -> statuses.put(status.cluster(), status));
                answer(narrowed, statuses);
            }
        } catch (RuntimeException | Error e) {
            // The thread must outlive any failure, because every later poll would hang.
            batch.forEach(request -> request.answer().completeExceptionally(e));
        }
    }

    private static void answer(List<Request> batch, Map<ClusterName, ClusterStatus> statuses) {
        for (Request request : batch) {
            if (statuses.keySet().containsAll(request.clusters())) {
                request.answer()
                        .complete(request.clusters().stream().map(statuses::get).toList());
            }
        }
    }

    private Map<ClusterName, ClusterStatus> findUnchanged(Map<ClusterName, StatusCacheEntry> requested) {
        String commitToken = changes.readCommitToken();
        List<ClusterName> unchecked = requested.entrySet().stream()
                .filter(entry -> !entry.getValue().isCheckedAt(commitToken))
                .map(Map.Entry::getKey)
                .toList();
        changes.readHeaders(unchecked)
                .forEach(header -> touchEntry(header.getKey()).recordHeader(header.getValue(), commitToken));
        Map<ClusterName, ClusterStatus> statuses = new HashMap<>();
        requested.forEach(
                (name, entry) -> entry.findIfValid(evaluator::isFresh).ifPresent(status -> statuses.put(name, status)));
        return statuses;
    }

    private List<ClusterStatus> reload(Set<ClusterName> clusters) {
        long readAt = System.nanoTime();
        List<ClusterStatus> statuses = evaluator.readStatuses(clusters);
        publish(statuses, readAt);
        return statuses;
    }

    /** Requests the statuses for which listeners wait. A reload passes a changed one to them. */
    private void serveListeners() {
        // The flag is cleared before the entries are read, so that a listener that is added meanwhile sets it again.
        hasListeners.set(false);
        List<ClusterName> awaited = listClusters(StatusCacheEntry::hasWaiters);
        if (awaited.isEmpty()) {
            return;
        }
        hasListeners.set(true);
        long startedAt = System.nanoTime();
        Request request = new Request(awaited, false, new CompletableFuture<>());
        serve(List.of(request));
        var unused = request.answer().whenComplete((statuses, failure) -> awaited.stream()
                .map(this::touchEntry)
                .forEach(
                        failure == null
                                ? StatusCacheEntry::completeExpiredWaiters
                                : entry -> entry.failExpiredWaiters(failure)));
        long checkNanos = System.nanoTime() - startedAt;
        // The shorter of two durations counts, because one slow check may only reflect a reload or a pause of this JVM.
        long pause = Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * Math.min(checkNanos, lastCheckNanos));
        lastCheckNanos = checkNanos;
        listenersDueAt = System.nanoTime() + Math.max(config.feedEvery().toNanos(), pause);
    }

    /** Evicts idle entries, and stores which clusters were requested, so that {@link StatusMonitor} keeps probing them. */
    private void keepHouse() {
        Duration sinceLast = Duration.ofNanos(System.nanoTime() - housekeepingAt);
        housekeepingAt = System.nanoTime();
        entries.keySet()
                .forEach(cluster -> entries.computeIfPresent(
                        cluster, (name, entry) -> entry.isIdleFor(config.watchedAfterAsking()) ? null : entry));
        if (entries.isEmpty()) {
            changes.disconnect();
        }
        try {
            evaluator.recordRequests(listClusters(entry -> !entry.isIdleFor(sinceLast)));
        } catch (RuntimeException e) {
            LOG.debug("The requested clusters could not be stored; they may be probed on demand", e);
        }
    }

    private List<ClusterName> listClusters(Predicate<StatusCacheEntry> condition) {
        return entries.entrySet().stream()
                .filter(entry -> condition.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
