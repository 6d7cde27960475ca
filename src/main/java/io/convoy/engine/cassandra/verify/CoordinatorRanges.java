package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The ranges that one node coordinates in a repair, ordered by their replicas. They do not depend on the keyspace's size. */
record CoordinatorRanges(String coordinator, List<ReplicaGroup> groups) {

    /** Ranges that have the same replicas. */
    record ReplicaGroup(Set<String> replicas, List<TokenRange> ranges) {}

    /** Gives each range to one of its replicas among the coordinators, and uses few of them. */
    static List<CoordinatorRanges> assign(List<OwnedRange> ranges, Set<String> coordinators) {
        Map<String, Integer> rangeCounts = new TreeMap<>();
        Map<String, List<OwnedRange>> byReplicas =
                ranges.stream().collect(Collectors.groupingBy(range -> String.join(",", range.replicas())));
        List<ReplicaGroup> unassigned = byReplicas.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .map(group -> new ReplicaGroup(
                        Set.copyOf(group.get(0).replicas()),
                        group.stream().map(OwnedRange::range).toList()))
                .toList();
        unassigned.forEach(group -> adjustRangeCounts(group, coordinators, rangeCounts, 1));
        List<CoordinatorRanges> assigned = new ArrayList<>();
        while (!rangeCounts.isEmpty()) {
            String coordinator = Collections.max(rangeCounts.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            Map<Boolean, List<ReplicaGroup>> byIsReplica = unassigned.stream()
                    .collect(Collectors.partitioningBy(group -> group.replicas().contains(coordinator)));
            List<ReplicaGroup> own = byIsReplica.getOrDefault(true, List.of());
            own.forEach(group -> adjustRangeCounts(group, coordinators, rangeCounts, -1));
            assigned.add(new CoordinatorRanges(coordinator, own));
            unassigned = byIsReplica.getOrDefault(false, List.of());
        }
        return assigned;
    }

    /** A node's count is the number of unassigned ranges that it could coordinate. */
    private static void adjustRangeCounts(
            ReplicaGroup group, Set<String> coordinators, Map<String, Integer> rangeCounts, int sign) {
        for (String replica : group.replicas()) {
            if (coordinators.contains(replica)) {
                rangeCounts.merge(
                        replica,
                        sign * group.ranges().size(),
                        (count, change) -> count + change == 0 ? null : count + change);
            }
        }
    }

    CoordinatorRanges withAddresses(UnaryOperator<String> translation) {
        return new CoordinatorRanges(
                translation.apply(coordinator),
                groups.stream()
                        .map(group -> new ReplicaGroup(
                                group.replicas().stream().map(translation).collect(Collectors.toUnmodifiableSet()),
                                group.ranges()))
                        .toList());
    }
}
