package io.convoy.cassandra.marks;

import io.convoy.base.ClusterName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Stores comparison baselines in memory, for tests. */
public final class HeldMarks implements ComparisonBaselines {

    private final Map<List<String>, HintLossSnapshot> marks = new ConcurrentHashMap<>();

    @Override
    public Optional<HintLossSnapshot> findOldestBaseline(ClusterName cluster, String datacenter, Set<String> keyspaces) {
        List<HintLossSnapshot> known = keyspaces.stream()
                .flatMap(keyspace ->
                        Optional.ofNullable(marks.get(List.of(cluster.value(), datacenter, keyspace))).stream())
                .toList();
        return known.size() == keyspaces.size() ? known.stream().min(Comparator.comparing(HintLossSnapshot::at)) : Optional.empty();
    }

    @Override
    public void saveBaseline(ClusterName cluster, String datacenter, Set<String> keyspaces, HintLossSnapshot mark) {
        keyspaces.forEach(keyspace -> marks.put(List.of(cluster.value(), datacenter, keyspace), mark));
    }
}
