package io.convoy.engine.cassandra.leases;

import io.convoy.common.base.ClusterName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An in-memory implementation of {@link Leases} for tests. */
public final class InMemoryLeases implements Leases {

    private final Map<ClusterName, List<Lease>> byCluster = new HashMap<>();

    @Override
    public synchronized List<Lease> listLeases(ClusterName cluster) {
        return byCluster.getOrDefault(cluster, List.of()).stream()
                .sorted(Comparator.comparing(Lease::location).thenComparing(Lease::setting))
                .toList();
    }

    @Override
    public synchronized List<ClusterName> listClusters() {
        return byCluster.keySet().stream()
                .filter(cluster -> !listLeases(cluster).isEmpty())
                .toList();
    }

    @Override
    public synchronized void acquireLeases(ClusterName cluster, Collection<Lease> leases) {
        List<Lease> stored = byCluster.computeIfAbsent(cluster, ignored -> new ArrayList<>());
        leases.stream()
                .filter(lease -> stored.stream().noneMatch(existing -> isSameSetting(existing, lease)))
                .forEach(stored::add);
    }

    @Override
    public synchronized void releaseLeases(ClusterName cluster, Collection<Lease> leases) {
        byCluster.getOrDefault(cluster, new ArrayList<>()).removeIf(existing -> leases.stream()
                .anyMatch(lease -> isSameSetting(existing, lease)));
    }

    private static boolean isSameSetting(Lease first, Lease second) {
        return first.location().equals(second.location()) && first.setting().equals(second.setting());
    }
}
