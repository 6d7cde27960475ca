package io.convoy.program.rules.admission;

import io.convoy.program.rules.model.Dependency;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.rules.selection.Selector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The clusters that each cluster waits for, by their indexes. Clusters wait for groups, one for each rule and shared
 * value, so that the size grows with the fleet and not with the number of pairs.
 *
 * @param groups the clusters of each group; no group is empty
 * @param groupsByCluster the indexes of the groups that each cluster waits for
 */
record Prerequisites(List<List<Integer>> groups, List<List<Integer>> groupsByCluster) {

    static Prerequisites of(List<Dependency> rules, List<SchedulingSubject> clusters) {
        Prerequisites result = new Prerequisites(
                new ArrayList<>(),
                Stream.<List<Integer>>generate(ArrayList::new)
                        .limit(clusters.size())
                        .toList());
        for (Dependency rule : rules) {
            Map<String, List<Integer>> dependents = groupBySharedValue(rule, rule.clusters(), clusters);
            groupBySharedValue(rule, rule.after(), clusters)
                    .forEach((value, group) -> result.addGroup(group, dependents.getOrDefault(value, List.of())));
        }
        return result;
    }

    private static Map<String, List<Integer>> groupBySharedValue(
            Dependency rule, Selector selector, List<SchedulingSubject> clusters) {
        Map<String, List<Integer>> indexes = new TreeMap<>();
        for (int index = 0; index < clusters.size(); index++) {
            if (selector.matches(clusters.get(index))) {
                for (String value : rule.listSharedValues(clusters.get(index))) {
                    indexes.computeIfAbsent(value, key -> new ArrayList<>()).add(index);
                }
            }
        }
        return indexes;
    }

    /** A cluster does not wait for itself. For its own members, the group is halved until each waits for the parts without it. */
    private void addGroup(List<Integer> group, List<Integer> dependents) {
        List<Integer> members = new ArrayList<>();
        for (int dependent : dependents) {
            if (Collections.binarySearch(group, dependent) < 0) {
                groupsByCluster.get(dependent).add(groups.size());
            } else {
                members.add(dependent);
            }
        }
        groups.add(List.copyOf(group));
        if (!members.isEmpty() && group.size() > 1) {
            addGroup(group.subList(0, group.size() / 2), members);
            addGroup(group.subList(group.size() / 2, group.size()), members);
        }
    }

    /** Returns the groups that each cluster belongs to. */
    int[][] listMemberships() {
        return invert(groups, groupsByCluster.size());
    }

    /** Returns the clusters that wait for each group. */
    int[][] listDependents() {
        return invert(groupsByCluster, groups.size());
    }

    private static int[][] invert(List<List<Integer>> edges, int targetCount) {
        List<IntStream.Builder> sources =
                Stream.generate(IntStream::builder).limit(targetCount).toList();
        for (int source = 0; source < edges.size(); source++) {
            for (int target : edges.get(source)) {
                sources.get(target).add(source);
            }
        }
        return sources.stream().map(list -> list.build().toArray()).toArray(int[][]::new);
    }
}
