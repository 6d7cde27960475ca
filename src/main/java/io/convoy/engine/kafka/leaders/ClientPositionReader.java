package io.convoy.engine.kafka.leaders;

import io.convoy.engine.kafka.clients.ClientNames;
import io.convoy.engine.kafka.clients.ProducerReader;
import io.convoy.engine.kafka.connection.ClusterStateReader;
import io.convoy.engine.kafka.connection.ExistingTopics;
import io.convoy.engine.kafka.connection.KafkaAccessException;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.leaders.ClientPosition.Kind;
import io.convoy.engine.kafka.model.PartitionId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Reads the positions of the producers and consumer groups of some partitions. */
record ClientPositionReader(Admin admin, ClusterStateReader.FutureAwaiter awaiter) {

    Map<PartitionId, List<ClientPosition>> readPositions(Collection<PartitionId> ids) {
        List<TopicPartition> partitions = ids.stream()
                .map(id -> new TopicPartition(id.topic(), id.partition()))
                .toList();
        Map<PartitionId, List<ClientPosition>> positions = new HashMap<>();
        BiConsumer<TopicPartition, ClientPosition> sink = (partition, position) -> positions
                .computeIfAbsent(new PartitionId(partition.topic(), partition.partition()), unused -> new ArrayList<>())
                .add(position);
        if (!partitions.isEmpty()) {
            readGroups(partitions, sink);
            Map<TopicPartition, List<ProducerState>> producers = readProducers(partitions);
            producers.forEach((partition, states) -> states.forEach(producer -> sink.accept(
                    partition,
                    new ClientPosition(
                            Kind.PRODUCER,
                            ClientNames.TYPE + ":" + ClientNames.ofProducerId(producer.producerId()),
                            toPosition(producer)))));
            Map<TopicPartition, OffsetSpec> request = partitions.stream()
                    .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
            new ExistingTopics(admin, awaiter)
                    .awaitPartitions(partitions, admin.listOffsets(request)::partitionResult, "asking for offsets")
                    .forEach((partition, end) -> sink.accept(
                            partition,
                            new ClientPosition(
                                    Kind.WRITES,
                                    ClientNames.TYPE + ":" + ClientNames.ofTopic(partition.topic()),
                                    end.offset(),
                                    Optional.empty(),
                                    Optional.of(ProducerReader.countAnonymousRecords(
                                            end.offset(), producers.getOrDefault(partition, List.of()))))));
        }
        return positions;
    }

    private void readGroups(List<TopicPartition> partitions, BiConsumer<TopicPartition, ClientPosition> sink) {
        Map<String, ListConsumerGroupOffsetsSpec> request = new HashMap<>();
        awaiter.await(admin.listGroups(ListGroupsOptions.forConsumerGroups()).all(), "listing groups")
                .forEach(group ->
                        request.put(group.groupId(), new ListConsumerGroupOffsetsSpec().topicPartitions(partitions)));
        Map<String, Map<TopicPartition, OffsetAndMetadata>> committed = new TreeMap<>(
                awaiter.await(admin.listConsumerGroupOffsets(request).all(), "asking for groups' offsets"));
        committed.values().removeIf(offsets -> offsets.values().stream().allMatch(Objects::isNull));
        if (committed.isEmpty()) {
            return;
        }
        var descriptions =
                admin.describeConsumerGroups(List.copyOf(committed.keySet())).describedGroups();
        committed.forEach((group, offsets) -> {
            Map<TopicPartition, String> members = awaitMembers(Objects.requireNonNull(descriptions.get(group)));
            offsets.forEach((partition, offset) -> {
                if (offset != null) {
                    sink.accept(
                            partition,
                            new ClientPosition(
                                    Kind.GROUP,
                                    "group:" + group,
                                    offset.offset(),
                                    Optional.ofNullable(members.get(partition))));
                }
            });
        });
    }

    private Map<TopicPartition, String> awaitMembers(KafkaFuture<ConsumerGroupDescription> group) {
        try {
            Map<TopicPartition, String> members = new HashMap<>();
            awaiter.await(group, "describing a group").members().forEach(member -> member.assignment()
                    .topicPartitions()
                    .forEach(partition -> members.put(partition, member.consumerId())));
            return members;
        } catch (UnreachableKafkaException e) {
            // The group may just have been deleted. Without known members, it is tried on every partition.
            return Map.of();
        }
    }

    /** Under {@code transaction.version} 2, each transaction raises the epoch and restarts the sequence numbers. */
    private static long toPosition(ProducerState producer) {
        return ((long) producer.producerEpoch() << Integer.SIZE) + producer.lastSequence();
    }

    /** Brokers before Kafka 2.8 do not list producers, and a login may not read a tool's topic. The high watermark remains. */
    private Map<TopicPartition, List<ProducerState>> readProducers(List<TopicPartition> partitions) {
        Map<TopicPartition, List<ProducerState>> producers = new HashMap<>();
        try {
            new ExistingTopics(admin, awaiter)
                    .awaitPartitions(
                            partitions, admin.describeProducers(partitions)::partitionResult, "describing producers")
                    .forEach((partition, state) -> producers.put(partition, state.activeProducers()));
        } catch (UnreachableKafkaException e) {
            if (!(e instanceof KafkaAccessException) && !(e.getCause() instanceof UnsupportedVersionException)) {
                throw e;
            }
        }
        return producers;
    }
}
