package io.convoy.engine.kafka.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A snapshot of a cluster's offset ranges and of how far its consumer groups have read.
 *
 * @param logs the offset ranges of all partitions except those of internal topics
 * @param groups the consumer groups, ordered by name
 */
public record ConsumptionSnapshot(Map<PartitionId, LogSpan> logs, List<GroupState> groups) {

    public ConsumptionSnapshot {
        logs = Collections.unmodifiableSortedMap(new TreeMap<>(logs));
        groups = groups.stream().sorted(Comparator.comparing(GroupState::name)).toList();
    }

    public Optional<GroupState> findGroup(String name) {
        return groups.stream().filter(group -> group.name().equals(name)).findFirst();
    }

    /** Returns a partition's offset range; an empty range if the partition does not exist. */
    public LogSpan logSpanOf(PartitionId partition) {
        return logs.getOrDefault(partition, LogSpan.EMPTY);
    }

    /** Returns the offset ranges of these topics, without passing through the others. */
    public Map<PartitionId, LogSpan> selectLogs(Set<String> topics) {
        SortedMap<PartitionId, LogSpan> sorted = (SortedMap<PartitionId, LogSpan>) logs;
        Map<PartitionId, LogSpan> selected = new TreeMap<>();
        topics.forEach(topic ->
                selected.putAll(sorted.subMap(new PartitionId(topic, 0), new PartitionId(topic, Integer.MAX_VALUE))));
        return selected;
    }

    /** Returns the sum of the end offsets of each topic. The sum grows with every record. */
    public Map<String, Long> endOffsetSums() {
        Map<String, Long> sums = new TreeMap<>();
        logs.forEach((partition, log) -> sums.merge(partition.topic(), log.end(), Long::sum));
        return sums;
    }

    /**
     * Returns the partitions of the group's topics that it has not read to the end, each with the group's position.
     * Without a committed offset, the position is the start of the log.
     */
    public Map<PartitionId, Long> findUnreadPartitions(GroupState group) {
        Map<PartitionId, Long> positions = new TreeMap<>();
        selectLogs(group.topics()).forEach((partition, log) -> {
            long position = group.committed().getOrDefault(partition, log.start());
            if (log.lagFrom(position) > 0) {
                positions.put(partition, Math.max(log.start(), position));
            }
        });
        return positions;
    }

    /** Returns the partitions that hold records and that no group reads. */
    public List<PartitionId> findPartitionsWithoutGroup() {
        Set<String> readTopics =
                groups.stream().flatMap(group -> group.topics().stream()).collect(Collectors.toSet());
        return logs.entrySet().stream()
                .filter(log -> !log.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .filter(partition -> !readTopics.contains(partition.topic()))
                .toList();
    }
}
