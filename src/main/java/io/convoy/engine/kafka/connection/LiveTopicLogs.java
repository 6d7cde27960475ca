package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.DescribeProducersResult.PartitionProducerState;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Implements {@link TopicLogs} by reading a running cluster. */
public class LiveTopicLogs implements TopicLogs {

    protected final TopicAndGroupAdmin admin;

    public LiveTopicLogs(TopicAndGroupAdmin admin) {
        this.admin = admin;
    }

    @Override
    public Map<PartitionId, LogSpan> readLogs() {
        return admin.readLogSpans();
    }

    @Override
    public Map<String, String> readTopicIds() {
        Map<String, String> ids = new HashMap<>();
        admin.describeTopics()
                .forEach((name, topic) -> ids.put(
                        name,
                        topic.topicId() == null || topic.topicId().equals(Uuid.ZERO_UUID)
                                ? NO_ID
                                : topic.topicId().toString()));
        return ids;
    }

    @Override
    public Map<PartitionId, Long> readStableOffsets() {
        return admin.readStableOffsets();
    }

    @Override
    public Set<PartitionId> selectWithoutRecords(Map<PartitionId, LogSpan> ranges) {
        return admin.selectWithoutRecords(ranges);
    }

    @Override
    public Function<PartitionId, Optional<Long>> readCopiedOffsets(String source) {
        return admin.mirrorReader(source).readOffsets()::findCopiedOffset;
    }

    @Override
    public OptionalInt countTransactionalProducers(PartitionId partition) {
        TopicPartition topicPartition = new TopicPartition(partition.topic(), partition.partition());
        try {
            PartitionProducerState state = admin.withAdmin((client, awaiter) -> awaiter.await(
                    client.describeProducers(List.of(topicPartition)).partitionResult(topicPartition),
                    "describing producers"));
            return OptionalInt.of((int) state.activeProducers().stream()
                    .filter(producer -> producer.coordinatorEpoch().isPresent())
                    .count());
        } catch (UnreachableKafkaException e) {
            if (e.isRefusalOfCall()) {
                return OptionalInt.empty();
            }
            throw e;
        }
    }

    @Override
    public List<GroupState> readGroups() {
        return admin.listConsumerGroups();
    }

    @Override
    public List<TopicDefinition> listCompactedTopics(Set<String> skipped) {
        return admin.useSnapshot().listTopicsExcept(skipped).stream()
                .filter(TopicDefinition::isCompacted)
                .toList();
    }

    @Override
    public RecordLogs openRecords() {
        return admin.openRecords();
    }

    @Override
    public Set<String> listTopicsWithOtherProducers(Set<PartitionId> partitions, String source) {
        // If no transactional id is listed, not even MirrorMaker's, any producer may be a client.
        return selectByProducer(
                        partitions,
                        (producer, ids) -> ids.isEmpty() || isOtherProducer(producer, ids, admin.toMirrorAlias(source)))
                .stream()
                .map(PartitionId::topic)
                .collect(Collectors.toSet());
    }

    @Override
    public Set<PartitionId> listPartitionsWithKnownClients(Set<PartitionId> partitions, String source) {
        return selectByProducer(
                partitions, (producer, ids) -> isOtherProducer(producer, ids, admin.toMirrorAlias(source)));
    }

    /** The condition gets each producer, and the transactional ids by producer id. */
    private Set<PartitionId> selectByProducer(
            Set<PartitionId> partitions, BiPredicate<ProducerState, Map<Long, String>> condition) {
        List<TopicPartition> topicPartitions = partitions.stream()
                .map(id -> new TopicPartition(id.topic(), id.partition()))
                .toList();
        return admin.withAdmin((client, awaiter) -> {
            Map<Long, String> transactionalIds = new HashMap<>();
            awaiter.await(client.listTransactions().all(), "listing transactions")
                    .forEach(listing -> transactionalIds.put(listing.producerId(), listing.transactionalId()));
            return awaiter
                    .await(client.describeProducers(topicPartitions).all(), "describing producers")
                    .entrySet()
                    .stream()
                    .filter(partition -> partition.getValue().activeProducers().stream()
                            .anyMatch(producer -> condition.test(producer, transactionalIds)))
                    .map(partition -> new PartitionId(
                            partition.getKey().topic(), partition.getKey().partition()))
                    .collect(Collectors.toSet());
        });
    }

    /**
     * Returns whether the producer counts as an application's. MirrorMaker writes only in transactions, with
     * transactional ids that start with {@code <source>-mm2-}. The result is false for a transactional producer whose
     * transactional id is no longer listed, because it may be an earlier MirrorMaker producer.
     */
    private static boolean isOtherProducer(ProducerState producer, Map<Long, String> transactionalIds, String source) {
        String id = transactionalIds.get(producer.producerId());
        return id == null
                ? producer.coordinatorEpoch().isEmpty()
                        && producer.currentTransactionStartOffset().isEmpty()
                : !id.startsWith(source + "-mm2-");
    }
}
