package io.convoy.engine.kafka.model;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The state of a consumer group in one cluster.
 *
 * @param members the number of live members
 * @param assigned the partitions that are currently assigned to them
 * @param committed the committed offsets by partition
 * @param isStandalone whether it has never had a member. Its consumers assign partitions themselves, and may keep their own offsets.
 */
public record GroupState(
        String name, int members, Set<PartitionId> assigned, Map<PartitionId, Long> committed, boolean isStandalone) {

    public GroupState(String name, int members, Set<PartitionId> assigned, Map<PartitionId, Long> committed) {
        this(name, members, assigned, committed, false);
    }

    public GroupState {
        assigned = Set.copyOf(assigned);
        committed = java.util.Collections.unmodifiableMap(new TreeMap<>(committed));
    }

    public GroupState selectTopics(Predicate<String> isSelected) {
        Map<PartitionId, Long> offsets = new TreeMap<>(committed);
        offsets.keySet().removeIf(partition -> !isSelected.test(partition.topic()));
        return new GroupState(
                name,
                members,
                assigned.stream()
                        .filter(partition -> isSelected.test(partition.topic()))
                        .collect(Collectors.toSet()),
                offsets,
                isStandalone);
    }

    public long sumCommittedOffsets() {
        return committed.values().stream().mapToLong(Long::longValue).sum();
    }

    public boolean hasMembers() {
        return members > 0;
    }

    /** Returns the topics for which the group has committed offsets or current assignments. */
    public Set<String> topics() {
        Set<String> topics = committed.keySet().stream().map(PartitionId::topic).collect(Collectors.toSet());
        topics.addAll(assignedTopics());
        return topics;
    }

    /** Returns the topics that are currently assigned to the group's members. */
    public Set<String> assignedTopics() {
        return assigned.stream().map(PartitionId::topic).collect(Collectors.toSet());
    }
}
