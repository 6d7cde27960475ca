package io.convoy.engine.kafka.connection;

import static java.util.Objects.requireNonNull;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.kafka.model.PartitionId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.UnknownMemberIdException;

/** Reads and commits the offsets of named consumer groups. A group that Kafka refuses does not hold up the others. */
public record GroupOffsetAdmin(Admin admin, ClusterStateReader.FutureAwaiter awaiter, Predicate<String> isMoved) {

    /** The reason for a refused commit if the group has members. */
    public static final String HAS_STARTED = "has started before its offsets were set; stop it";
    /**
     * A group in one cluster. One that does not exist has no members and no offsets.
     *
     * @param isActive whether it has members, or offsets that are about to change
     * @param isStandalone whether its consumers assign their own partitions, so that they never appear as members
     */
    public record Group(
            boolean isActive,
            boolean isStandalone,
            Set<String> assignedTopics,
            Map<PartitionId, OffsetAndMetadata> offsets) {}

    /**
     * Reads the groups.
     *
     * @param onRefusal receives each group that Convoy may not read, with the reason
     */
    public Map<String, Group> read(Set<String> names, BiConsumer<String, String> onRefusal) {
        Map<String, Group> groups = new TreeMap<>();
        Map<String, ConsumerGroupDescription> descriptions = new HashMap<>();
        admin.describeConsumerGroups(names).describedGroups().forEach((name, description) -> {
            try {
                descriptions.put(name, awaiter.await(description, "describing group " + name));
            } catch (KafkaAccessException e) {
                onRefusal.accept(name, String.valueOf(e.getMessage()));
            } catch (UnreachableKafkaException e) {
                if (!(e.getCause() instanceof GroupIdNotFoundException)) {
                    throw e;
                }
                groups.put(name, new Group(false, false, Set.of(), Map.of()));
            }
        });
        Map<String, ListConsumerGroupOffsetsSpec> request = new HashMap<>();
        descriptions.keySet().forEach(name -> request.put(name, new ListConsumerGroupOffsetsSpec()));
        // The stable offsets silently lack each partition whose offset is part of an open transaction.
        var stableResult =
                admin.listConsumerGroupOffsets(request, new ListConsumerGroupOffsetsOptions().requireStable(true));
        var committed = awaiter.await(admin.listConsumerGroupOffsets(request).all(), "asking for groups' offsets");
        var stable = awaiter.await(stableResult.all(), "asking for groups' offsets");
        committed.forEach((name, offsets) -> groups.put(
                name, toGroup(requireNonNull(descriptions.get(name)), offsets, offsets.equals(stable.get(name)))));
        return groups;
    }

    private Group toGroup(
            ConsumerGroupDescription description, Map<TopicPartition, OffsetAndMetadata> committed, boolean isStable) {
        Map<PartitionId, OffsetAndMetadata> offsets = new TreeMap<>();
        committed.forEach((partition, offset) -> {
            if (offset != null && isMoved.test(partition.topic())) {
                offsets.put(new PartitionId(partition.topic(), partition.partition()), offset);
            }
        });
        Set<String> topics = description.members().stream()
                .flatMap(member -> member.assignment().topicPartitions().stream())
                .map(TopicPartition::topic)
                .filter(isMoved)
                .collect(Collectors.toSet());
        return new Group(
                !description.members().isEmpty() || !isStable, description.isSimpleConsumerGroup(), topics, offsets);
    }

    /** Commits offsets, and returns the reason for each group that has members or that Convoy may not change. */
    @NeedsNoProof("It deletes no record, and the other cluster keeps the offsets from which these were translated.")
    public Map<String, String> commit(Map<String, Map<PartitionId, OffsetAndMetadata>> offsetsByGroup) {
        Map<String, KafkaFuture<Void>> results = new TreeMap<>();
        offsetsByGroup.forEach((name, offsets) -> {
            Map<TopicPartition, OffsetAndMetadata> request = new HashMap<>();
            offsets.forEach((id, offset) -> request.put(new TopicPartition(id.topic(), id.partition()), offset));
            if (!request.isEmpty()) {
                results.put(name, admin.alterConsumerGroupOffsets(name, request).all());
            }
        });
        Map<String, String> refusals = new TreeMap<>();
        results.forEach((name, result) -> {
            try {
                awaiter.await(result, "committing the offsets of group " + name);
            } catch (UnreachableKafkaException e) {
                if (!(e instanceof KafkaAccessException || e.getCause() instanceof UnknownMemberIdException)) {
                    throw e;
                }
                refusals.put(name, e.findOperatorMessage().orElse(HAS_STARTED));
            }
        });
        return refusals;
    }
}
