package io.convoy.cassandra.marks;

import io.convoy.base.ClusterName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Stores comparison baselines in memory, for tests. */
public final class HeldMarks implements Marks {

    private final Map<List<String>, Mark> marks = new ConcurrentHashMap<>();

    @Override
    public Optional<Mark> of(ClusterName cluster, String datacenter, Set<String> keyspaces) {
        List<Mark> known = keyspaces.stream()
                .flatMap(keyspace ->
                        Optional.ofNullable(marks.get(List.of(cluster.value(), datacenter, keyspace))).stream())
                .toList();
        return known.size() == keyspaces.size() ? known.stream().min(Comparator.comparing(Mark::at)) : Optional.empty();
    }

    @Override
    public void keep(ClusterName cluster, String datacenter, Set<String> keyspaces, Mark mark) {
        keyspaces.forEach(keyspace -> marks.put(List.of(cluster.value(), datacenter, keyspace), mark));
    }
}
