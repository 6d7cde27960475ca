package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.PartitionHistory.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One reading of the topic ids and offsets of both clusters of a MirrorMaker migration. */
public final class MirrorReading {

    private final TopicLogs source;
    private final TopicLogs destination;
    private final String prefix;
    private final Map<PartitionId, Long> stableOffsets;
    private final Function<PartitionId, Optional<Long>> copiedOffsets;
    private final Map<PartitionId, LogSpan> logs;
    private final Map<PartitionId, LogSpan> copies;
    private final Map<String, String> sourceIds;
    private final Map<String, String> copyIds;
    private @Nullable Map<String, TopicDefinition> compactedTopics;
    private Set<String> assumedUncompacted = Set.of();
    private @Nullable List<GroupState> groups;

    /**
     * Reads both clusters.
     *
     * @param sourceName the source's datacenter, under which MirrorMaker records its offsets
     * @param prefix the prefix of the copies' names, or an empty string
     */
    public MirrorReading(TopicLogs source, TopicLogs destination, String sourceName, String prefix) {
        this.source = source;
        this.destination = destination;
        this.prefix = prefix;
        // The order matters; see PartitionHistory.Reading. The ids come last, so that they reveal a recreation that
        // happened while the offsets were read.
        this.stableOffsets = destination.readStableOffsets();
        this.copiedOffsets = destination.readCopiedOffsets(sourceName);
        this.logs = source.readLogs();
        this.copies = destination.readLogs();
        this.sourceIds = source.readTopicIds();
        this.copyIds = destination.readTopicIds();
        requireIds(logs, sourceIds);
        requireIds(copies, copyIds);
    }

    private static void requireIds(Map<PartitionId, LogSpan> logs, Map<String, String> ids) {
        for (PartitionId partition : logs.keySet()) {
            if (!ids.containsKey(partition.topic())) {
                throw new UnreachableKafkaException("Topic " + partition.topic() + " disappeared while Convoy read it");
            }
        }
    }

    TopicLogs source() {
        return source;
    }

    TopicLogs destination() {
        return destination;
    }

    /** Returns the source's compacted topics by name. They are read at the first call. */
    Map<String, TopicDefinition> compactedTopics() {
        if (compactedTopics == null) {
            compactedTopics = source.listCompactedTopics(assumedUncompacted).stream()
                    .collect(Collectors.toMap(TopicDefinition::name, topic -> topic));
        }
        return compactedTopics;
    }

    /** Saves reading the settings of these topics. A proof must not assume anything. */
    public void assumeUncompacted(Set<String> topics) {
        assumedUncompacted = topics;
        compactedTopics = null;
    }

    public Set<String> listUncompactedTopics() {
        Set<String> topics = new TreeSet<>(sourceIds.keySet());
        topics.removeAll(compactedTopics().keySet());
        return topics;
    }

    /** Answers from the topic's present settings, whatever was assumed. */
    boolean isCompactedNow(String topic) {
        if (assumedUncompacted.contains(topic)) {
            assumeUncompacted(Set.of());
        }
        return compactedTopics().containsKey(topic);
    }

    /** Returns whether the topic has groups in the source, and all have committed at least this offset. They are read at the first call. */
    boolean haveAllGroupsReached(PartitionId partition, long offset) {
        if (groups == null) {
            groups = source.readGroups();
        }
        return groups.stream()
                        .filter(group -> group.topics().contains(partition.topic()))
                        .mapToLong(group -> group.committed().getOrDefault(partition, -1L))
                        .min()
                        .orElse(-1)
                >= offset;
    }

    PartitionId toCopy(PartitionId partition) {
        return new PartitionId(prefix + partition.topic(), partition.partition());
    }

    long findCopyEnd(PartitionId partition) {
        return Optional.ofNullable(copies.get(toCopy(partition)))
                .map(LogSpan::end)
                .orElse(0L);
    }

    public Map<PartitionId, LogSpan> logs() {
        return logs;
    }

    public Optional<Long> findCopiedOffset(PartitionId partition) {
        return copiedOffsets.apply(partition);
    }

    String sourceId(String topic) {
        return sourceIds.getOrDefault(topic, TopicLogs.NO_ID);
    }

    String copyId(String topic) {
        return copyIds.getOrDefault(prefix + topic, TopicLogs.NO_ID);
    }

    /** Returns the offsets of each source topic, in the order of its partitions. */
    Map<String, List<Reading>> groupByTopic() {
        Map<String, List<Reading>> readings = new TreeMap<>();
        new TreeMap<>(logs).forEach((partition, log) -> {
            readings.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                    .add(new Reading(
                            stableOffsets.getOrDefault(toCopy(partition), 0L),
                            findCopiedOffset(partition).orElse(0L),
                            log,
                            findCopyEnd(partition)));
        });
        return readings;
    }
}
