package io.convoy.migration.nodestatus;

import io.convoy.migration.schema.permits.SchemaPermission;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The cached status of one cluster, together with the listeners that wait for it to change. All times are {@link
 * System#nanoTime} values.
 */
final class StatusCacheEntry {

    /** A refusal can end without a write, when the lease of a repair expires. */
    private static final Duration MAX_REFUSAL_AGE = Duration.ofSeconds(5);

    /** The retry delay of a refusal counts down to the next gap. */
    private static final Duration MAX_COUNTDOWN_AGE = Duration.ofSeconds(1);

    private record Waiter(long knownVersion, long deadline, StatusListener listener) {

        boolean isSatisfiedBy(ClusterStatus status) {
            return status.version() != knownVersion;
        }
    }

    /**
     * A status with the times at which it was read and cached.
     *
     * @param readAt when the database read started
     * @param cachedAt when the status was stored in this entry
     */
    private record CachedStatus(ClusterStatus status, long readAt, long cachedAt) {

        /**
         * Returns whether the candidate supersedes this status. It does if its version is at least as high, or if its
         * database read began after this status was cached. The second case covers a database restored from a backup,
         * whose versions are lower.
         */
        boolean isReplacedBy(CachedStatus candidate) {
            return status.version() <= candidate.status().version() || candidate.readAt() - cachedAt > 0;
        }

        boolean isExpiredRefusal() {
            SchemaPermission permission = status.schemaChanges();
            return !permission.allowed()
                    && System.nanoTime() - cachedAt
                            > (permission.awaitsGap() ? MAX_COUNTDOWN_AGE : MAX_REFUSAL_AGE).toNanos();
        }
    }

    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
    private volatile @Nullable CachedStatus cached;

    private volatile long requestedAt = System.nanoTime();

    // Only the cache's thread uses the following fields.
    private StatusChangeReader.StatusHeader header = new StatusChangeReader.StatusHeader(-1, Optional.empty(), "");
    private String commitToken = "";
    private long permissionChangedAt;

    /**
     * Caches a status that was read from the database, and passes it to each waiting listener whose last seen version
     * differs from it.
     */
    void publish(ClusterStatus status, long readAt) {
        ClusterStatus newest = storeIfNewer(new CachedStatus(status, readAt, System.nanoTime()))
                .status();

        waiters.stream()
                .filter(waiter -> waiter.isSatisfiedBy(newest))
                .forEach(waiter -> completeWaiter(waiter, newest));
    }

    /** Keeps and returns the newer status, because concurrent reads can arrive out of order. */
    private synchronized CachedStatus storeIfNewer(CachedStatus candidate) {
        CachedStatus previous = cached;
        CachedStatus newest = previous == null || previous.isReplacedBy(candidate) ? candidate : previous;
        cached = newest;
        return newest;
    }

    /** Returns the time of the last probe, according to the last header. */
    Optional<Instant> storedAsOf() {
        return header.asOf();
    }

    boolean isCheckedAt(String token) {
        return commitToken.equals(token);
    }

    /** Records a header that was read after the commit token. */
    void recordHeader(StatusChangeReader.StatusHeader stored, String token) {
        if (!stored.permissionToken().equals(header.permissionToken())) {
            permissionChangedAt = System.nanoTime();
        }
        header = stored;
        commitToken = token;
    }

    /** Returns the cached status, unless the last header or the passing of time has outdated it. */
    Optional<ClusterStatus> findIfValid(Predicate<ClusterStatus> isFresh) {
        return Optional.ofNullable(cached)
                .filter(latest -> latest.readAt() - permissionChangedAt > 0 && !latest.isExpiredRefusal())
                .map(CachedStatus::status)
                .filter(status ->
                        status.version() == header.version() && status.asOf().equals(header.asOf()))
                .filter(status -> isFresh.test(status) || !reliesOnProbe(status));
    }

    private static boolean reliesOnProbe(ClusterStatus status) {
        return status.schemaChanges().allowed() || status.nodes().stream().anyMatch(NodeStatus::fullyAvailable);
    }

    /**
     * Calls the listener with the first status whose version differs from {@code knownVersion}, or with the current
     * status when the timeout expires.
     *
     * @return an action that cancels the wait
     */
    Runnable addListener(long knownVersion, Duration timeout, StatusListener listener) {
        Waiter waiter = new Waiter(knownVersion, System.nanoTime() + timeout.toNanos(), listener);
        waiters.add(waiter);
        CachedStatus latest = cached;
        if (latest != null && waiter.isSatisfiedBy(latest.status())) {
            completeWaiter(waiter, latest.status());
        }
        return () -> waiters.remove(waiter);
    }

    /** Passes the current status to the waiters whose timeout has expired. */
    void completeExpiredWaiters() {
        long now = System.nanoTime();
        CachedStatus latest = cached;
        if (latest != null) {
            waiters.stream()
                    .filter(waiter -> waiter.deadline() - now <= 0)
                    .forEach(waiter -> completeWaiter(waiter, latest.status()));
        }
    }

    /** Passes a failure to the waiters whose timeout has expired. */
    void failExpiredWaiters(Throwable cause) {
        long now = System.nanoTime();
        List.copyOf(waiters).stream()
                .filter(waiter -> waiter.deadline() - now <= 0 && waiters.remove(waiter))
                .forEach(waiter -> waiter.listener().onFailure(cause));
    }

    private void completeWaiter(Waiter waiter, ClusterStatus status) {
        if (waiters.remove(waiter)) {
            waiter.listener().onStatus(status);
        }
    }

    boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    /**
     * Records that a caller requested the status, which keeps this entry from being evicted as idle. Background
     * refreshes do not call this.
     */
    void recordRequest() {
        requestedAt = System.nanoTime();
    }

    /** Returns whether the entry has no waiters and has not been requested for the given time. */
    boolean isIdleFor(Duration idleTime) {
        return !hasWaiters() && System.nanoTime() - requestedAt > idleTime.toNanos();
    }
}
