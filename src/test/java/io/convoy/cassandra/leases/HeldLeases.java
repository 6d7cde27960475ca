package io.convoy.cassandra.leases;

import io.convoy.base.ClusterName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** An in-memory implementation of {@link Leases} for tests. */
public final class HeldLeases implements Leases {

    private final Map<ClusterName, List<Lease>> byCluster = new HashMap<>();

    @Override
    public synchronized List<Lease> listLeases(ClusterName cluster) {
        return List.copyOf(byCluster.getOrDefault(cluster, List.of()));
    }

    @Override
    public synchronized List<ClusterName> listClusters() {
        return byCluster.keySet().stream().toList();
    }

    @Override
    public synchronized void acquireLeases(ClusterName cluster, Collection<Lease> leases) {
        List<Lease> held = byCluster.computeIfAbsent(cluster, ignored -> new ArrayList<>());
        leases.stream()
                .filter(lease -> held.stream()
                        .noneMatch(known -> known.location().equals(lease.location())
                                && known.setting().equals(lease.setting())))
                .forEach(held::add);
    }

    @Override
    public synchronized void releaseLeases(ClusterName cluster, Collection<Lease> leases) {
        byCluster.getOrDefault(cluster, new ArrayList<>()).removeAll(leases);
    }
}
