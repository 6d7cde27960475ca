package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.LogReader;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.run.Progress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Shows how far the consumer groups of a Kafka cluster are from having read all records, that is, from having drained
 * it.
 *
 * @param consumption the partitions' offset ranges and the groups' committed offsets
 * @param lagByGroup for each lagging group, the number of unread offsets in each partition that it has not read to the
 *     end
 */
public record DrainStatus(ConsumptionSnapshot consumption, Map<String, Map<PartitionId, Long>> lagByGroup) {

    /**
     * The largest consumer lag, in offsets, for which the log is read to check whether it contains records. A small lag
     * may consist only of transaction markers, which consumers never commit. A larger lag is assumed to contain
     * records.
     */
    static final long MAX_MARKER_OFFSETS = 10_000;

    public static DrainStatus of(LogReader logReader, ConsumptionSnapshot consumption) {
        Map<String, Map<PartitionId, Long>> lagByGroup = new TreeMap<>();
        for (GroupState group : consumption.groups()) {
            Map<PartitionId, Long> lagByPartition = computeLagByPartition(logReader, consumption, group);
            if (!lagByPartition.isEmpty()) {
                lagByGroup.put(group.name(), lagByPartition);
            }
        }
        return new DrainStatus(consumption, lagByGroup);
    }

    /** Lists the topics with a partition whose records no group has read to the end. */
    public Set<String> listUnreadTopics() {
        Map<String, List<String>> groupsByTopic = new HashMap<>();
        consumption.groups().forEach(group -> group.topics().forEach(topic -> groupsByTopic
                .computeIfAbsent(topic, ignored -> new ArrayList<>())
                .add(group.name())));
        return consumption.logs().entrySet().stream()
                .filter(log -> !log.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .filter(partition -> groupsByTopic.getOrDefault(partition.topic(), List.of()).stream()
                        .allMatch(group ->
                                lagByGroup.getOrDefault(group, Map.of()).containsKey(partition)))
                .map(PartitionId::topic)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Lists the topics in which every partition is empty or was read to its end by some group. */
    public Set<String> listDrainedTopics() {
        Set<String> drainedTopics = new TreeSet<>(consumption.endOffsetSums().keySet());
        drainedTopics.removeAll(listUnreadTopics());
        return drainedTopics;
    }

    /** Describes the lag of each consumer group that is lagging. */
    public Map<String, String> describeLags() {
        return consumption.groups().stream()
                .filter(group -> lagByGroup.containsKey(group.name()))
                .collect(Collectors.toMap(GroupState::name, group -> describeLag(group, totalLag(group))));
    }

    private static Map<PartitionId, Long> computeLagByPartition(
            LogReader logReader, ConsumptionSnapshot consumption, GroupState group) {
        Map<PartitionId, Long> lagByPartition = new TreeMap<>();
        Map<PartitionId, LogSpan> shortTails = new TreeMap<>();
        consumption.findUnreadPartitions(group).forEach((partition, position) -> {
            long end = consumption.logSpanOf(partition).end();
            lagByPartition.put(partition, end - position);
            if (end - position <= MAX_MARKER_OFFSETS) {
                shortTails.put(partition, new LogSpan(position, end));
            }
        });
        lagByPartition.keySet().removeAll(logReader.selectWithoutRecords(shortTails));
        return lagByPartition;
    }

    Progress toProgress() {
        List<Progress.Part> parts = new ArrayList<>();
        long totalRemaining = 0;
        for (GroupState group : consumption.groups()) {
            long groupLag = totalLag(group);
            totalRemaining += groupLag;
            parts.add(new Progress.Part(group.name(), describeLag(group, groupLag), fractionRead(group, groupLag)));
        }
        return new Progress(
                lagByGroup.size() + " of " + consumption.groups().size() + " groups have records to read, "
                        + totalRemaining + " in all",
                OptionalDouble.empty(),
                parts);
    }

    private long totalLag(GroupState group) {
        return lagByGroup.getOrDefault(group.name(), Map.of()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private String describeLag(GroupState group, long groupLag) {
        if (groupLag == 0) {
            return "has read everything";
        }
        String lagText = "lags by " + groupLag + " in "
                + Plurals.format(lagByGroup.getOrDefault(group.name(), Map.of()).size(), "partition");
        return group.hasMembers() ? lagText : lagText + " and has no active member: start its consumers";
    }

    private OptionalDouble fractionRead(GroupState group, long groupLag) {
        long totalOffsets = consumption.selectLogs(group.topics()).values().stream()
                .mapToLong(log -> log.end() - log.start())
                .sum();
        return OptionalDouble.of(totalOffsets == 0 ? 1 : Math.max(0, 1 - (double) groupLag / totalOffsets));
    }
}
