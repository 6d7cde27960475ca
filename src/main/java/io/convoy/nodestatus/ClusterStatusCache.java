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
 * Caches cluster statuses in this Convoy instance, so that many API clients cause no more database load than a single
 * client.
 *
 * <ol>
 * <li>Every status that is read from the database is cached here.
 * <li>Up to 50 times a second, one query checks all cached clusters for changes.
 * <li>A changed status is read again and passed to the listeners that wait for it.
 * </ol>
 *
 * <p>When a migration starts to forbid schema changes (a schema freeze), the cached status shows this at once on the
 * same instance, and within tens of milliseconds on other instances.
 */
@ApplicationScoped
class ClusterStatusCache {

    private static final Logger LOG = Logger.getLogger(ClusterStatusCache.class);

    /**
     * The pause after each database query for status changes, as a multiple of that query's duration, which limits the
     * load on a slow database. {@link #MAX_PAUSE_NANOS} caps the pause, so that waiting listeners are still notified
     * promptly.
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

    /** Schedules the check for changed statuses, at the interval {@code config.feedEvery()}. */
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
     * Finds or creates a cluster's cache entry and marks it as just requested, which prevents its eviction. Both happen
     * atomically, so that no listener waits on an entry that is being evicted.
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
            // Base the pause before the next query on the shorter of the last two query durations, because a single
            // slow query may only reflect a pause of this JVM.
            long queryNanos = Math.min(finishedAt - startedAt, lastQueryNanos);
            lastQueryNanos = finishedAt - startedAt;
            nextPollAt = finishedAt + Math.min(MAX_PAUSE_NANOS, queryNanos * PAUSE_FACTOR);
            entries.forEach((cluster, entry) ->
                    maintainEntry(cluster, entry, changeTokens.getOrDefault(cluster, ""), startedAt));
        } catch (RuntimeException e) {
            // A debug log suffices: while this check fails, the cached statuses expire, so new requests query the
            // database themselves and report its error.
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

    /**
     * Reads the status again if it may be outdated, and otherwise marks it as confirmed.
     *
     * @param changeToken a value from the database that changes whenever the cluster's status may have changed
     */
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
