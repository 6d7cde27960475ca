package io.convoy.kafka.twoclusters;

import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.Objection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares the consumer groups of two clusters, to see whether those of the source also read the destination.
 *
 * @param covered descriptions of the groups that read both clusters
 * @param problemsByGroup the groups that do not, each with what it lacks
 * @param idle the groups that have no members in the source
 */
record Readers(List<String> present, Map<String, String> missing, List<String> idle) {

    public static Readers compare(List<GroupState> source, List<GroupState> destination) {
        Readers readers = new Readers(new ArrayList<>(), new TreeMap<>(), new ArrayList<>());
        source.stream().sorted(java.util.Comparator.comparing(GroupState::name)).forEach(group -> {
            GroupState there = destination.stream()
                    .filter(other -> other.name().equals(group.name()))
                    .findFirst()
                    .orElseGet(() -> new GroupState(group.name(), 0, Set.of(), java.util.Map.of()));
            readers.add(group, there);
        });
        return readers;
    }

    private void add(GroupState group, GroupState there) {
        if (!group.isAtWork()) {
            idle.add(group.name());
        } else if (!there.isAtWork()) {
            missing.put(group.name(), "no live member there");
        } else {
            Set<String> lacking = new TreeSet<>(group.topicsNow());
            lacking.removeAll(there.topicsNow());
            if (lacking.isEmpty()) {
                present.add(group.name() + ": " + group.members() + " members here, " + there.members() + " there");
            } else {
                missing.put(group.name(), "does not read " + Objection.names(lacking) + " there");
            }
        }
    }
}
