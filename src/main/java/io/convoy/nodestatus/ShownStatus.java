package io.convoy.nodestatus;

import io.smallrye.mutiny.Uni;
import java.time.Duration;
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
final class ShownStatus {

    /** How long the cached status stays valid after the database last confirmed it. */
    private static final long CONFIRMED_FOR = Duration.ofSeconds(1).toNanos();

    private record Waiter(long since, long until, StatusListener listener) {

        boolean isAnsweredBy(ClusterStatus status) {
            return status.version() != since;
        }
    }

    /**
     * A status with the times at which it was read and cached.
     *
     * @param readAt when the database read started
     * @param cachedAt when the status was stored in this entry
     */
    private record Told(ClusterStatus status, long readAt, long shownAt) {

        /**
         * Returns whether the candidate supersedes this status. A later read wins even with a lower version, because a
         * restored database counts from an earlier version.
         */
        boolean isReplacedBy(Told next) {
            return status.version() <= next.status().version() || next.readAt() - shownAt > 0;
        }
    }

    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Told told;
    private volatile long confirmedAt = System.nanoTime() - CONFIRMED_FOR;
    private volatile long doubtedAt = confirmedAt;
    private volatile long askedAt = System.nanoTime();
    private volatile String stamp = "";

    /** Caches a status that was read from the database, and passes it to the waiters that know another version. */
    void show(ClusterStatus status, long readAt) {
        ClusterStatus newest =
                newest(new Told(status, readAt, System.nanoTime())).status();
        confirm(readAt);
        waiters.stream().filter(waiter -> waiter.isAnsweredBy(newest)).forEach(waiter -> answer(waiter, newest));
    }

    /** Keeps and returns the newer status, because concurrent reads can arrive out of order. */
    private synchronized Told newest(Told next) {
        Told before = told;
        Told newest = before == null || before.isReplacedBy(next) ? next : before;
        told = newest;
        return newest;
    }

    /** Records that the database showed no change at the given time. */
    void confirm(long at) {
        confirmedAt = at;
    }

    /** Marks the cached status as invalid until the database confirms it again. */
    void doubt() {
        doubtedAt = System.nanoTime();
    }

    /** Returns the cached status, or empty if the database must be queried. */
    Optional<ClusterStatus> current() {
        ask();
        Told last = told;
        long confirmed = confirmedAt;
        return last != null && confirmed - doubtedAt > 0 && System.nanoTime() - confirmed < CONFIRMED_FOR
                ? Optional.of(last.status())
                : Optional.empty();
    }

    /**
     * Calls the listener with the first status whose version differs from {@code knownVersion}, or with the current
     * status when the timeout expires.
     *
     * @return an action that cancels the wait
     */
    Runnable await(long since, Duration wait, StatusListener listener) {
        Waiter waiter = new Waiter(since, System.nanoTime() + wait.toNanos(), listener);
        waiters.add(waiter);
        Told last = told;
        if (last != null && waiter.isAnsweredBy(last.status())) {
            answer(waiter, last.status());
        }
        return () -> waiters.remove(waiter);
    }

    Uni<ClusterStatus> next(long since, Duration wait) {
        return Uni.createFrom()
                .emitter(answer -> answer.onTermination(await(since, wait, new StatusListener() {
                    @Override
                    public void tell(ClusterStatus status) {
                        answer.complete(status);
                    }

                    @Override
                    public void fail(Throwable why) {
                        answer.fail(why);
                    }
                })));
    }

    /** Passes the current status to the waiters whose timeout has expired. */
    void answerLate() {
        long now = System.nanoTime();
        Told last = told;
        if (last != null) {
            waiters.stream()
                    .filter(waiter -> waiter.until() - now <= 0)
                    .forEach(waiter -> answer(waiter, last.status()));
        }
    }

    /** Passes a failure to the waiters whose timeout has expired. */
    void failLate(Throwable why) {
        long now = System.nanoTime();
        List.copyOf(waiters).stream()
                .filter(waiter -> waiter.until() - now <= 0 && waiters.remove(waiter))
                .forEach(waiter -> waiter.listener().fail(why));
    }

    private void answer(Waiter waiter, ClusterStatus status) {
        if (waiters.remove(waiter)) {
            waiter.listener().tell(status);
        }
    }

    boolean isAwaited() {
        return !waiters.isEmpty();
    }

    /** Records that a caller requested the status. Convoy's own refreshes do not count as requests. */
    void ask() {
        askedAt = System.nanoTime();
    }

    /** Returns whether the entry has no waiters and has not been requested for the given time. */
    boolean isForgotten(Duration length) {
        return !isAwaited() && System.nanoTime() - askedAt > length.toNanos();
    }

    /**
     * Drops the cached status, because the cluster may have been removed. An entry with waiters keeps it, so that they
     * are notified of the outcome.
     */
    void forget() {
        if (!isAwaited()) {
            told = null;
        }
    }

    /** Returns whether there is a cached status to keep current or a waiter to notify. */
    boolean isOfUse() {
        return told != null || isAwaited();
    }

    /** Returns whether the cached status claims full availability although its observation is no longer fresh. */
    boolean isOutdated(Predicate<ClusterStatus> fresh) {
        Told last = told;
        return last != null && last.status().fullyAvailable() && !fresh.test(last.status());
    }

    boolean isOlderThan(Duration age) {
        Told last = told;
        return last == null || System.nanoTime() - last.readAt() > age.toNanos();
    }

    /** Returns whether the database reported the same change token at the last refresh. */
    boolean hasStamp(String now) {
        return stamp.equals(now);
    }

    void stamp(String now) {
        stamp = now;
    }
}
