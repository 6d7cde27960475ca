package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/** Provides the status of a cluster's nodes, either immediately or as soon as it changes. */
@ApplicationScoped
public class NodeStatuses {

    private static final Logger LOG = Logger.getLogger(NodeStatuses.class);

    private final ClusterStatuses statuses;
    private final StatusBoard board;
    private final Looks looks;
    private final NodeStatusConfig config;

    NodeStatuses(ClusterStatuses statuses, StatusBoard board, Looks looks, NodeStatusConfig config) {
        this.statuses = statuses;
        this.board = board;
        this.looks = looks;
        this.config = config;
    }

    /**
     * Returns the current status. If the last observation is stale, this first waits a few seconds at most for a new
     * probe.
     */
    public ClusterStatus now(Cluster cluster) {
        if (!statuses.isFresh(cluster.name())) {
            lookFor(cluster, config.firstLook());
        }
        return board.tell(cluster.name());
    }

    /** Returns the last known status without waiting. If it is stale, a probe starts in the background. */
    public ClusterStatus lastSeen(Cluster cluster) {
        if (!statuses.isFresh(cluster.name())) {
            CompletableFuture<Void> unused = looks.at(cluster);
        }
        return board.tell(cluster.name());
    }

    private void lookFor(Cluster cluster, Duration atMost) {
        try {
            looks.at(cluster).get(atMost.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.debugf(
                    "Cluster %s did not answer within %s; Convoy reports the last known state", cluster.name(), atMost);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("A status probe must not propagate its failures", e);
        }
    }

    /** Returns what {@link #readCurrent} would return, provided that it is known without querying the database. */
    public Optional<ClusterStatus> known(ClusterName cluster) {
        return board.current(cluster);
    }

    /**
     * Returns the status as soon as its version differs from {@code knownVersion}, or when the timeout expires. No
     * thread is blocked meanwhile.
     */
    public Uni<ClusterStatus> after(Cluster cluster, long since, Duration wait) {
        ClusterStatus status =
                wait.isZero() ? now(cluster) : board.current(cluster.name()).orElseGet(() -> now(cluster));
        return status.version() != since || wait.isZero()
                ? Uni.createFrom().item(status)
                : board.next(cluster.name(), since, wait);
    }

    /**
     * Waits like {@link #awaitChange}, but with the lower overhead of a callback. The cluster's status must be cached,
     * see {@link #findCached}.
     *
     * @return an action that cancels the wait
     */
    public Runnable await(ClusterName cluster, long since, Duration wait, StatusListener listener) {
        return board.await(cluster, since, wait, listener);
    }

    /** Emits the status immediately, then on every version change, and at least once per {@code timeToLive}. */
    public Multi<ClusterStatus> stream(Cluster cluster) {
        ClusterStatus first = now(cluster);
        AtomicLong last = new AtomicLong(first.version());
        Multi<ClusterStatus> others = Multi.createBy()
                .repeating()
                .uni(() -> board.next(cluster.name(), last.get(), config.timeToLive())
                        .onFailure()
                        .retry()
                        .indefinitely()
                        .invoke(status -> last.set(status.version())))
                .indefinitely();
        return Multi.createBy().concatenating().streams(Multi.createFrom().item(first), others);
    }
}
