package io.convoy.kafka.client;

import io.convoy.kafka.client.KafkaLook.Answers;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.Traffic;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Counts each partition's consumers and estimates its write rate. The rate is the number of records from the last ten
 * minutes times the partition's average record size. It is too low if producers set timestamps in the past.
 */
final class TrafficLook {

    private static final Duration WINDOW = Duration.ofMinutes(10);

    private final Admin admin;
    private final Answers answers;

    TrafficLook(Admin admin, Answers answers) {
        this.admin = admin;
        this.answers = answers;
    }

    Traffic traffic(KafkaView view, Instant now) {
        List<PartitionState> led = view.partitions().stream()
                .filter(partition -> partition.replicas().leader().isPresent())
                .toList();
        Map<TopicPartition, Long> first = offsets(led, OffsetSpec.earliest());
        Map<TopicPartition, Long> next = offsets(led, OffsetSpec.latest());
        Map<TopicPartition, Long> lately =
                offsets(led, OffsetSpec.forTimestamp(now.minus(WINDOW).toEpochMilli()));
        Map<PartitionId, Long> rates = new HashMap<>();
        for (PartitionState partition : led) {
            TopicPartition key = key(partition);
            long end = next.getOrDefault(key, 0L);
            long all = end - first.getOrDefault(key, end);
            if (all > 0) {
                double recordSize = (double) partition.size().bytes() / all;
                long young = end - lately.getOrDefault(key, end);
                rates.put(partition.id(), Math.round(young * recordSize / WINDOW.toSeconds()));
            }
        }
        return new Traffic(rates, readers());
    }

    /**
     * Counts the group members assigned to each partition. Returns an empty map if the groups cannot be described, for
     * example while a coordinator is down, because that must not block a migration.
     */
    private Map<PartitionId, Integer> readers() {
        try {
            return LiveGroups.described(admin, answers).values().stream()
                    .flatMap(group -> group.members().stream())
                    .flatMap(member -> member.assignment().topicPartitions().stream())
                    .collect(Collectors.toMap(
                            key -> new PartitionId(key.topic(), key.partition()), key -> 1, Integer::sum));
        } catch (UnreachableKafkaException e) {
            return Map.of();
        }
    }

    /**
     * Lists an offset for each partition. A partition is omitted if it has no such offset, because no record is recent
     * enough or the topic has been deleted.
     */
    private Map<TopicPartition, Long> offsets(List<PartitionState> partitions, OffsetSpec spec) {
        ListOffsetsResult asked = admin.listOffsets(
                partitions.stream().map(TrafficLook::key).collect(Collectors.toMap(key -> key, ignored -> spec)));
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (PartitionState partition : partitions) {
            offset(asked, key(partition)).ifPresent(offset -> offsets.put(key(partition), offset));
        }
        return offsets;
    }

    private Optional<Long> offset(ListOffsetsResult asked, TopicPartition key) {
        try {
            return Optional.of(answers.of(asked.partitionResult(key), "listing offsets of " + key)
                            .offset())
                    .filter(offset -> offset >= 0);
        } catch (UnreachableKafkaException e) {
            return Optional.empty();
        }
    }

    private static TopicPartition key(PartitionState partition) {
        return new TopicPartition(partition.id().topic(), partition.id().partition());
    }
}
