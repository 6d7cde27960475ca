package io.convoy.engine.kafka.throttle;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.convoy.common.base.ClusterName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stores throttles in memory. Like the database, it outlives the handlers; {@link ThrottleLedgerTest} checks that both
 * behave the same.
 */
public final class InMemoryThrottleLedger implements ThrottleLedger {

    private final Map<ClusterName, ThrottleRow> rows = new ConcurrentHashMap<>();

    /** Locks are not stored data, so they are kept where a simulated backup does not copy them. */
    private final Cache<ClusterName, Thread> lockHolders =
            CacheBuilder.newBuilder().build();

    @Override
    public Optional<Throttle> findThrottle(ClusterName cluster) {
        return Optional.ofNullable(rows.get(cluster)).map(ThrottleRow::toThrottle);
    }

    @Override
    public List<ClusterName> listThrottledClusters() {
        return List.copyOf(rows.keySet());
    }

    @Override
    public void save(ClusterName cluster, Throttle throttle) {
        rows.put(cluster, new ThrottleRow(cluster.value(), throttle));
    }

    @Override
    public void deleteThrottle(ClusterName cluster) {
        rows.remove(cluster);
    }

    @Override
    public <T> Optional<T> tryWithLock(ClusterName cluster, Callable<T> work) {
        if (lockHolders.asMap().putIfAbsent(cluster, Thread.currentThread()) != null) {
            return Optional.empty();
        }
        try {
            return Optional.of(work.call());
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        } finally {
            lockHolders.invalidate(cluster);
        }
    }

    /** Returns the total length of the stored throttle records, in characters. */
    public int serializedLength() {
        return rows.values().stream().mapToInt(row -> row.laid.length()).sum();
    }
}
