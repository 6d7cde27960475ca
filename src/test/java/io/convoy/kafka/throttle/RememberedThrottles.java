package io.convoy.kafka.throttle;

import io.convoy.base.ClusterName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stores throttles in memory. Like the database, it outlives the handlers; {@link ThrottlesTest} checks that both
 * behave the same.
 */
public final class RememberedThrottles implements ThrottleLedger {

    private final Map<ClusterName, ThrottleRow> kept = new ConcurrentHashMap<>();
    private final Map<ClusterName, Thread> atIt = new ConcurrentHashMap<>();

    @Override
    public Optional<Throttle> findThrottle(ClusterName cluster) {
        return Optional.ofNullable(kept.get(cluster)).map(ThrottleRow::toThrottle);
    }

    @Override
    public List<ClusterName> listThrottledClusters() {
        return List.copyOf(kept.keySet());
    }

    @Override
    public void save(ClusterName cluster, Throttle throttle) {
        kept.put(cluster, new ThrottleRow(cluster.value(), throttle));
    }

    @Override
    public void deleteThrottle(ClusterName cluster) {
        kept.remove(cluster);
    }

    @Override
    public <T> Optional<T> tryWithLock(ClusterName cluster, Callable<T> work) {
        if (atIt.putIfAbsent(cluster, Thread.currentThread()) != null) {
            return Optional.empty();
        }
        try {
            return Optional.of(work.call());
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        } finally {
            atIt.remove(cluster);
        }
    }

    /** Returns the total length of the stored throttle records, in characters. */
    public int letters() {
        return kept.values().stream().mapToInt(row -> row.laid.length()).sum();
    }
}
