package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import io.convoy.hooks.permits.PermissionChanged;
import io.convoy.inventory.store.InventoryStore;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Caches the status of requested clusters in this instance, so that many clients cost the database no more than one.
 *
 * <ol>
 * <li>Every status that is read from the database is cached here.
 * <li>Up to 50 times a second, one query checks all cached clusters for changes.
 * <li>A changed status is read again and passed to the listeners that wait for it.
 * </ol>
 *
 * <p>A schema freeze takes effect here at once if this instance starts it, and within tens of milliseconds if another
 * instance does.
 */
@ApplicationScoped
class ClusterStatusCache {

    private static final Logger LOG = Logger.getLogger(ClusterStatusCache.class);

    /**
     * The pause after a poll, as a multiple of the query's duration. {@link #MAX_PAUSE_NANOS} caps it, so that waiters
     * are still notified.
     */
    private static final int PAUSE_FACTOR = 10;

    private static final long MAX_PAUSE_NANOS = Duration.ofMillis(500).toNanos();

    private final ClusterStatusEvaluator evaluator;
    private final InventoryStore inventory;
    private final NodeStatusConfig config;
    private final Map<ClusterName, StatusCacheEntry> entries = new ConcurrentHashMap<>();
    private long nextPollAt = System.nanoTime();
    private long lastQueryNanos;
    private long inventoryVersion = -1;

    ClusterStatusCache(ClusterStatusEvaluator evaluator, InventoryStore inventory, NodeStatusConfig config) {
        this.evaluator = evaluator;
        this.inventory = inventory;
        this.config = config;
    }

    void startPolling(@Observes StartupEvent event, ScheduledExecutorService executor) {
        long intervalMillis = config.feedEvery().toMillis();
        ScheduledFuture<?> unused = executor.scheduleWithFixedDelay(
                this::pollForChanges, intervalMillis, intervalMillis, TimeUnit.MILLISECONDS);
    }

    void invalidate(@Observes(during = TransactionPhase.AFTER_COMPLETION) PermissionChanged event) {
        Optional.ofNullable(entries.get(event.cluster())).ifPresent(StatusCacheEntry::invalidate);
    }

    /** Reads a cluster's status from the database and caches it. */
    ClusterStatus readThrough(ClusterName cluster) {
        return readIntoEntry(cluster, touchEntry(cluster));
    }

    private ClusterStatus readIntoEntry(ClusterName cluster, StatusCacheEntry entry) {
        long readAt = System.nanoTime();
        ClusterStatus status = evaluator.readStatus(cluster);
        entry.publish(status, readAt);
        return status;
    }

    /**
     * Finds or creates a cluster's entry and records a request. This is atomic, so that no listener waits on an entry
     * that is being evicted.
     */
    private StatusCacheEntry touchEntry(ClusterName cluster) {
        return entries.compute(cluster, (name, existing) -> {
            StatusCacheEntry entry = existing == null ? new StatusCacheEntry() : existing;
            entry.recordRequest();
            return entry;
        });
    }

    /** Returns the cached status, or empty if the database must be queried. */
    Optional<ClusterStatus> findCached(ClusterName cluster) {
        return Optional.ofNullable(entries.get(cluster))
                .flatMap(StatusCacheEntry::findIfValid)
                .filter(evaluator::isFresh);
    }

    /**
     * Returns the first status whose version differs from {@code knownVersion}, or the current status when the timeout
     * expires.
     */
    Uni<ClusterStatus> awaitChange(ClusterName cluster, long knownVersion, Duration timeout) {
        return Uni.createFrom().deferred(() -> touchEntry(cluster).awaitChange(knownVersion, timeout));
    }

    /** Waits like {@link #awaitChange}, but with a callback. The returned action cancels the wait. */
    Runnable addListener(ClusterName cluster, long knownVersion, Duration timeout, StatusListener listener) {
        return touchEntry(cluster).addListener(knownVersion, timeout, listener);
    }

    private void pollForChanges() {
        long startedAt = System.nanoTime();
        if (entries.isEmpty() || startedAt - nextPollAt < 0) {
            return;
        }
        try {
            clearIfInventoryChanged();
            Map<ClusterName, String> changeTokens = evaluator.readChangeTokens(entries.keySet());
            long finishedAt = System.nanoTime();
            // Use the shorter of the last two durations, because one slow query may only be a pause of this JVM.
            long queryNanos = Math.min(finishedAt - startedAt, lastQueryNanos);
            lastQueryNanos = finishedAt - startedAt;
            nextPollAt = finishedAt + Math.min(MAX_PAUSE_NANOS, queryNanos * PAUSE_FACTOR);
            entries.forEach((cluster, entry) ->
                    maintainEntry(cluster, entry, changeTokens.getOrDefault(cluster, ""), startedAt));
        } catch (RuntimeException e) {
            // The cache entries expire meanwhile, so new requests query the database themselves and see its error.
            LOG.debugf(e, "Convoy could not find out whether the status of clusters has changed; it tries again");
            entries.values().forEach(entry -> entry.failExpiredWaiters(e));
        }
    }

    /** Drops the cached statuses when the inventory changes, because clusters may have been removed. */
    private void clearIfInventoryChanged() {
        long version = inventory.version();
        if (version != inventoryVersion) {
            entries.values().forEach(StatusCacheEntry::clearUnlessAwaited);
            inventoryVersion = version;
        }
    }

    private void maintainEntry(ClusterName cluster, StatusCacheEntry entry, String changeToken, long startedAt) {
        Duration idleTime = config.timeToLive();
        if (entry.isIdleFor(idleTime)) {
            entries.computeIfPresent(cluster, (name, existing) -> existing.isIdleFor(idleTime) ? null : existing);
        } else if (entry.needsRefreshing()) {
            refreshEntry(cluster, entry, changeToken, startedAt);
            entry.completeExpiredWaiters();
        }
    }

    private void refreshEntry(ClusterName cluster, StatusCacheEntry entry, String changeToken, long startedAt) {
        if (!entry.hasChangeToken(changeToken)
                || entry.isOlderThan(config.timeToLive().dividedBy(2))
                || entry.hasStaleAvailability(evaluator::isFresh)) {
            readIntoEntry(cluster, entry);
            entry.setChangeToken(changeToken);
        } else {
            entry.confirmUnchangedAt(startedAt);
        }
    }
}
