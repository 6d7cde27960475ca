package io.convoy.engine.kafka.clients;

import io.convoy.engine.kafka.connection.ClusterStateReader;
import io.convoy.engine.kafka.connection.ExistingTopics;
import io.convoy.engine.kafka.connection.KafkaAccessException;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.Batches;
import io.convoy.engine.kafka.model.MigrationBlocker;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Reads the producer state that brokers keep for each partition. This needs Kafka 2.8 or later and permission to read
 * the topic.
 */
public final class ProducerReader {

    private static final int PARTITIONS_PER_REQUEST = 5_000;
    private static final Duration RECENT_WRITE_WINDOW = Duration.ofHours(1);

    private final Admin admin;
    private final Predicate<String> isSelected;
    private final ClusterStateReader.FutureAwaiter awaiter;

    public ProducerReader(Admin admin, ClusterStateReader.FutureAwaiter awaiter) {
        this(admin, awaiter, topic -> true);
    }

    /** Creates a reader for one side of a move, which leaves out the topics that a partial move does not select. */
    public static ProducerReader of(TopicAndGroupAdmin side) {
        return side.withAdmin((admin, awaiter) -> new ProducerReader(admin, awaiter, side::selectsTopic));
    }

    private ProducerReader(Admin admin, ClusterStateReader.FutureAwaiter awaiter, Predicate<String> isSelected) {
        this.isSelected = isSelected;
        this.admin = admin;
        this.awaiter = awaiter;
    }

    /**
     * Returns a number that grows with a partition's records from producers without idempotence, and with its transaction markers.
     * It wavers with the writes in flight, and jumps when the leader forgets a producer.
     */
    public static long countAnonymousRecords(long endOffset, List<ProducerState> producers) {
        return endOffset
                - producers.stream()
                        .mapToLong(producer -> producer.lastSequence() + 1L)
                        .sum();
    }

    public ProducerSample sampleProducers() {
        return sampleProducers(topic -> false);
    }

    /** Also counts the records of the chosen topics, except in partitions with transactions. */
    public ProducerSample sampleProducers(Predicate<String> isCounted) {
        Map<String, ProducerSample.TopicRecords> topics = new TreeMap<>();
        Map<Long, Map<TopicPartition, ProducerState>> states = new TreeMap<>();
        try {
            for (List<TopicPartition> batch : listPartitionBatches()) {
                Map<TopicPartition, List<ProducerState>> described = describeProducers(batch);
                countRecords(described, isCounted, topics);
                described.forEach((partition, producers) ->
                        producers.forEach(state -> states.computeIfAbsent(state.producerId(), id -> new HashMap<>())
                                .put(partition, state)));
            }
        } catch (UnreachableKafkaException e) {
            return new ProducerSample(
                    List.of(), Optional.of(findPermanentReason(e).orElseThrow(() -> e)));
        }
        Map<Long, String> transactionalIds = listTransactionalIds();
        List<ProducerTrace> traces = states.entrySet().stream()
                .map(producer -> toTrace(
                        producer.getKey(),
                        producer.getValue(),
                        Optional.ofNullable(transactionalIds.get(producer.getKey()))))
                .toList();
        return new ProducerSample(traces, Optional.empty(), topics);
    }

    private void countRecords(
            Map<TopicPartition, List<ProducerState>> producers,
            Predicate<String> isCounted,
            Map<String, ProducerSample.TopicRecords> topics) {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        producers.forEach((partition, states) -> {
            if (isCounted.test(partition.topic()) && states.stream().noneMatch(ProducerReader::isTransactional)) {
                request.put(partition, OffsetSpec.latest());
            }
        });
        if (!request.isEmpty()) {
            new ExistingTopics(admin, awaiter)
                    .awaitPartitions(
                            List.copyOf(request.keySet()),
                            admin.listOffsets(request)::partitionResult,
                            "asking for offsets")
                    .forEach((partition, end) -> topics.merge(
                            partition.topic(),
                            new ProducerSample.TopicRecords(
                                    end.offset(),
                                    countAnonymousRecords(end.offset(), producers.getOrDefault(partition, List.of()))),
                            ProducerSample.TopicRecords::plus));
        }
    }

    private static boolean isTransactional(ProducerState state) {
        return state.coordinatorEpoch().isPresent()
                || state.currentTransactionStartOffset().isPresent();
    }

    /**
     * Finds the topics whose producers may be using {@code acks=1} or {@code acks=0}. These topics have a partition
     * that received records in the last hour, but none from an idempotent producer. Brokers do not record a producer's
     * {@code acks} setting; only idempotence proves that it is {@code acks=all}.
     */
    NonIdempotentWrites findNonIdempotentWrites(Instant now) {
        long sinceMillis = now.minus(RECENT_WRITE_WINDOW).toEpochMilli();
        Set<String> topics = new TreeSet<>();
        try {
            for (List<TopicPartition> batch : listPartitionBatches()) {
                describeProducers(listWrittenSince(batch, sinceMillis)).forEach((partition, producers) -> {
                    if (producers.stream().noneMatch(state -> state.lastTimestamp() >= sinceMillis)) {
                        topics.add(partition.topic());
                    }
                });
            }
        } catch (UnreachableKafkaException e) {
            return new NonIdempotentWrites(
                    List.copyOf(topics), Optional.of(findPermanentReason(e).orElseThrow(() -> e)));
        }
        return new NonIdempotentWrites(List.copyOf(topics), Optional.empty());
    }

    /**
     * Works like {@link #findNonIdempotentWrites}, but does not throw if the cluster is unreachable. The failure is
     * reported in the result instead.
     */
    public NonIdempotentWrites tryFindNonIdempotentWrites(Instant now) {
        try {
            return findNonIdempotentWrites(now);
        } catch (UnreachableKafkaException e) {
            return new NonIdempotentWrites(List.of(), e.describeFailure());
        }
    }

    private List<TopicPartition> listWrittenSince(List<TopicPartition> partitions, long sinceMillis) {
        Map<TopicPartition, OffsetSpec> request = partitions.stream()
                .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.forTimestamp(sinceMillis)));
        return new ExistingTopics(admin, awaiter)
                        .awaitPartitions(
                                partitions, admin.listOffsets(request)::partitionResult, "searching offsets by time")
                        .entrySet()
                        .stream()
                        .filter(entry -> entry.getValue().offset() >= 0)
                        .map(Map.Entry::getKey)
                        .toList();
    }

    /** Returns the transactional ids by producer id. The map is empty if the brokers are older than 3.0, or refuse the call. */
    Map<Long, String> listTransactionalIds() {
        try {
            return awaiter.await(admin.listTransactions().all(), "listing transactions").stream()
                    .collect(Collectors.toMap(
                            TransactionListing::producerId,
                            TransactionListing::transactionalId,
                            (first, second) -> second));
        } catch (UnreachableKafkaException e) {
            if (e.isRefusalOfCall()) {
                return Map.of();
            }
            throw e;
        }
    }

    private List<List<TopicPartition>> listPartitionBatches() {
        Collection<String> topics = awaiter.await(admin.listTopics().names(), "listing topics").stream()
                .filter(isSelected)
                .toList();
        return Batches.split(
                new ExistingTopics(admin, awaiter)
                        .describe(topics).values().stream()
                                .flatMap(topic -> topic.partitions().stream()
                                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                                .toList(),
                PARTITIONS_PER_REQUEST);
    }

    private Map<TopicPartition, List<ProducerState>> describeProducers(List<TopicPartition> partitions) {
        return new ExistingTopics(admin, awaiter)
                        .awaitPartitions(
                                partitions,
                                admin.describeProducers(partitions)::partitionResult,
                                "describing producers")
                        .entrySet()
                        .stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().activeProducers()));
    }

    private static Optional<String> findPermanentReason(UnreachableKafkaException failure) {
        return failure.getCause() instanceof UnsupportedVersionException
                ? Optional.of("brokers older than 2.8 do not list their producers")
                : failure.describeFailure()
                        .filter(reason -> failure instanceof KafkaAccessException
                                || failure.getCause() instanceof InvalidRequestException);
    }

    /**
     * Combines one producer's states on all partitions into a {@code ProducerTrace}, whose identity changes exactly
     * when the producer restarts. For a transactional producer the identity includes the producer epoch, because a
     * restart keeps the id and raises the epoch. For an idempotent producer it is the id alone, because a restart
     * assigns a new id, while some errors raise the epoch without a restart.
     */
    static ProducerTrace toTrace(long id, Map<TopicPartition, ProducerState> states, Optional<String> transactionalId) {
        boolean isTransactional =
                transactionalId.isPresent() || states.values().stream().anyMatch(ProducerReader::isTransactional);
        int epoch = states.values().stream()
                .mapToInt(ProducerState::producerEpoch)
                .max()
                .orElse(0);
        Set<String> topics =
                states.keySet().stream().map(TopicPartition::topic).collect(Collectors.toCollection(TreeSet::new));
        return new ProducerTrace(
                isTransactional ? id + "/" + epoch : Long.toString(id),
                states.values().stream().mapToLong(ProducerState::lastSequence).sum(),
                transactionalId.map(ClientNames::ofTransactionalId).orElse(ClientNames.ofProducerId(id)),
                transactionalId.map(name -> "transactional producer " + name).orElse("producer id " + id)
                        + " that writes to " + MigrationBlocker.abbreviateList(topics),
                states.values().stream().map(ProducerState::lastTimestamp).max(Long::compare),
                Optional.of(List.copyOf(topics)));
    }
}
