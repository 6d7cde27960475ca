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
 * What this instance has told last of the clusters that are asked for, so that many who ask cost the database no more than one.
 *
 * <ol>
 *   <li>Whoever is told a status leaves it here.
 *   <li>Up to fifty times a second the database is asked, for all of these clusters at once, whether anything has changed.
 *   <li>What has changed is read again, and told to those who wait for it.
 * </ol>
 *
 * <p>A freeze that this instance begins is known here at once, one that another instance begins some hundredths of a second later.
 */
@ApplicationScoped
class StatusBoard {

    private static final Logger LOG = Logger.getLogger(StatusBoard.class);

    /** The pause after a question is as many times as long as the answer took, but never so long that nobody is told. */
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

    /** The status of a cluster as the database has it; kept here. */
    ClusterStatus tell(ClusterName cluster) {
        return read(cluster, asked(cluster));
    }

    private ClusterStatus read(ClusterName cluster, ShownStatus place) {
        long asked = System.nanoTime();
        ClusterStatus status = statuses.tell(cluster);
        place.show(status, asked);
        return status;
    }

    /** In one go, so that nobody waits at a place that is being forgotten. */
    private ShownStatus asked(ClusterName cluster) {
        return shown.compute(cluster, (name, before) -> {
            ShownStatus place = before == null ? new ShownStatus() : before;
            place.ask();
            return place;
        });
    }

    /** The same without asking the database; empty where only that can tell. */
    Optional<ClusterStatus> current(ClusterName cluster) {
        return Optional.ofNullable(shown.get(cluster))
                .flatMap(ShownStatus::current)
                .filter(statuses::isFresh);
    }

    /** The first status with another version than {@code since}, or the one that there is after {@code wait}. */
    Uni<ClusterStatus> next(ClusterName cluster, long since, Duration wait) {
        return Uni.createFrom().deferred(() -> asked(cluster).next(since, wait));
    }

    /** As {@link #next}; what is returned ends the waiting. */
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
            // One slow answer may be a pause of this very JVM.
            long usual = Math.min(answered - began, lastAnswerTook);
            lastAnswerTook = answered - began;
            notBefore = answered + Math.min(LONGEST_PAUSE, usual * PAUSE_AFTER_ANSWER);
            shown.forEach((cluster, status) -> review(cluster, status, stamps.getOrDefault(cluster, ""), began));
        } catch (RuntimeException e) {
            // Whoever asks meanwhile asks the database, and is told of its trouble.
            LOG.debugf(e, "Convoy could not find out whether the status of clusters has changed; it tries again");
            shown.values().forEach(status -> status.failLate(e));
        }
    }

    /** Clusters may have gone. */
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
