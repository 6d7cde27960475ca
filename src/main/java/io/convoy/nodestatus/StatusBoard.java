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
class StatusBoard {

    private static final Logger LOG = Logger.getLogger(StatusBoard.class);

    /**
     * The pause after a poll, as a multiple of the query's duration. {@link #MAX_PAUSE_NANOS} caps it, so that waiters
     * are still notified.
     */
    private static final int PAUSE_AFTER_ANSWER = 10;

    private static final long LONGEST_PAUSE = Duration.ofMillis(500).toNanos();

    private final ClusterStatuses statuses;
    private final InventoryStore inventory;
    private final NodeStatusConfig config;
    private final Map<ClusterName, ShownStatus> shown = new ConcurrentHashMap<>();
    private long notBefore = System.nanoTime();
    private long lastAnswerTook;
    private long ofInventory = -1;

    StatusBoard(ClusterStatuses statuses, InventoryStore inventory, NodeStatusConfig config) {
        this.statuses = statuses;
        this.inventory = inventory;
        this.config = config;
    }

    void start(@Observes StartupEvent start, ScheduledExecutorService threads) {
        long every = config.feedEvery().toMillis();
        ScheduledFuture<?> unused = threads.scheduleWithFixedDelay(this::review, every, every, TimeUnit.MILLISECONDS);
    }

    void doubt(@Observes(during = TransactionPhase.AFTER_COMPLETION) PermissionChanged changed) {
        Optional.ofNullable(shown.get(changed.cluster())).ifPresent(ShownStatus::doubt);
    }

    /** Reads a cluster's status from the database and caches it. */
    ClusterStatus tell(ClusterName cluster) {
        return read(cluster, asked(cluster));
    }

    private ClusterStatus read(ClusterName cluster, ShownStatus place) {
        long asked = System.nanoTime();
        ClusterStatus status = statuses.tell(cluster);
        place.show(status, asked);
        return status;
    }

    /**
     * Finds or creates a cluster's entry and records a request. This is atomic, so that no listener waits on an entry
     * that is being evicted.
     */
    private ShownStatus asked(ClusterName cluster) {
        return shown.compute(cluster, (name, before) -> {
            ShownStatus place = before == null ? new ShownStatus() : before;
            place.ask();
            return place;
        });
    }

    /** Returns the cached status, or empty if the database must be queried. */
    Optional<ClusterStatus> current(ClusterName cluster) {
        return Optional.ofNullable(shown.get(cluster))
                .flatMap(ShownStatus::current)
                .filter(statuses::isFresh);
    }

    /**
     * Returns the first status whose version differs from {@code knownVersion}, or the current status when the timeout
     * expires.
     */
    Uni<ClusterStatus> next(ClusterName cluster, long since, Duration wait) {
        return Uni.createFrom().deferred(() -> asked(cluster).next(since, wait));
    }

    /** Waits like {@link #awaitChange}, but with a callback. The returned action cancels the wait. */
    Runnable await(ClusterName cluster, long since, Duration wait, StatusListener listener) {
        return asked(cluster).await(since, wait, listener);
    }

    private void review() {
        long began = System.nanoTime();
        if (shown.isEmpty() || began - notBefore < 0) {
            return;
        }
        try {
            forgetOfOtherInventory();
            Map<ClusterName, String> stamps = statuses.stamps(shown.keySet());
            long answered = System.nanoTime();
            // Use the shorter of the last two durations, because one slow query may only be a pause of this JVM.
            long usual = Math.min(answered - began, lastAnswerTook);
            lastAnswerTook = answered - began;
            notBefore = answered + Math.min(LONGEST_PAUSE, usual * PAUSE_AFTER_ANSWER);
            shown.forEach((cluster, status) -> review(cluster, status, stamps.getOrDefault(cluster, ""), began));
        } catch (RuntimeException e) {
            // The cache entries expire meanwhile, so new requests query the database themselves and see its error.
            LOG.debugf(e, "Convoy could not find out whether the status of clusters has changed; it tries again");
            shown.values().forEach(status -> status.failLate(e));
        }
    }

    /** Drops the cached statuses when the inventory changes, because clusters may have been removed. */
    private void forgetOfOtherInventory() {
        long version = inventory.version();
        if (version != ofInventory) {
            shown.values().forEach(ShownStatus::forget);
            ofInventory = version;
        }
    }

    private void review(ClusterName cluster, ShownStatus status, String stamp, long began) {
        Duration length = config.timeToLive();
        if (status.isForgotten(length)) {
            shown.computeIfPresent(cluster, (name, last) -> last.isForgotten(length) ? null : last);
        } else if (status.isOfUse()) {
            refresh(cluster, status, stamp, began);
            status.answerLate();
        }
    }

    private void refresh(ClusterName cluster, ShownStatus status, String stamp, long began) {
        if (!status.hasStamp(stamp)
                || status.isOlderThan(config.timeToLive().dividedBy(2))
                || status.isOutdated(statuses::isFresh)) {
            read(cluster, status);
            status.stamp(stamp);
        } else {
            status.confirm(began);
        }
    }
}
