package io.convoy.engine.kafka.leaders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.clients.ProducerReader;
import io.convoy.engine.kafka.clients.ProducerSample;
import io.convoy.engine.kafka.connection.ClusterStateReader.FutureAwaiter;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.lab.nodes.TestKafka;
import io.convoy.lab.servers.LabKafkaClientFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("kafka")
class ClientPositionReaderIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final PartitionId PARTITION = new PartitionId("transfers", 0);
    private static final FutureAwaiter AWAITER = ClientPositionReaderIT::join;

    @AfterAll
    static void deleteBrokers() {
        TestKafka.deleteNodes();
    }

    @Test
    void aProducerAdvancesAlthoughEachTransactionRestartsItsSequenceNumbers() {
        TestKafka.source();
        LabKafkaClientFactory clients = new LabKafkaClientFactory(TestKafka.SOURCE.bootstrapServers());
        List<Integer> sequences = new ArrayList<>();
        List<ClientPosition> positions = new ArrayList<>();
        try (Admin admin = clients.createAdmin(LIMIT);
                Producer<byte[], byte[]> producer = clients.createProducer(Map.of("transactional.id", "transfers"))) {
            join(
                    admin.createTopics(List.of(new NewTopic(PARTITION.topic(), 1, (short) 1)))
                            .all(),
                    "creating the topic");
            producer.initTransactions();
            for (int transaction = 0; transaction < 3; transaction++) {
                producer.beginTransaction();
                var sent = producer.send(new ProducerRecord<>(PARTITION.topic(), new byte[1]));
                producer.commitTransaction();
                assertThat(sent).isDone();
                sequences.add(awaitCommitMarker(admin).lastSequence());
                positions.addAll(new ClientPositionReader(admin, AWAITER)
                        .readPositions(List.of(PARTITION))
                        .get(PARTITION));
            }
            assertThat(new ProducerReader(admin, AWAITER)
                            .sampleProducers(topic -> true)
                            .topics())
                    .as("markers are not taken for a producer's records")
                    .doesNotContainKey(PARTITION.topic());
        }

        assertThat(sequences).containsOnly(sequences.get(0));
        assertThat(positions)
                .filteredOn(position -> position.kind() == ClientPosition.Kind.PRODUCER)
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    @Test
    void recordsWithoutAProducerIdAreCountedInASharedPartitionAcrossAnElection() throws Exception {
        TestKafka.source();
        LabKafkaClientFactory clients = new LabKafkaClientFactory(TestKafka.SOURCE.bootstrapServers());
        TopicPartition partition = new TopicPartition("shared", 0);
        try (Admin admin = clients.createAdmin(LIMIT);
                Producer<byte[], byte[]> idempotent = clients.createProducer(Map.of());
                Producer<byte[], byte[]> anonymous = new KafkaProducer<>(
                        Map.of("bootstrap.servers", TestKafka.SOURCE.bootstrapServers(), "enable.idempotence", "false"),
                        new ByteArraySerializer(),
                        new ByteArraySerializer())) {
            join(
                    admin.createTopics(List.of(new NewTopic("shared", Map.of(0, List.of(1, 2)))))
                            .all(),
                    "creating the topic");
            sendShared(idempotent, 7);
            sendShared(anonymous, 3);
            assertSharedRecords(admin, 10, 3);

            join(
                    admin.alterPartitionReassignments(
                                    Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(3, 2)))))
                            .all(),
                    "moving the leader");
            await().atMost(LIMIT).until(() -> admin.listPartitionReassignments()
                    .reassignments()
                    .get()
                    .isEmpty());
            sendShared(idempotent, 5);
            assertSharedRecords(admin, 15, 3);

            sendShared(anonymous, 4);
            assertSharedRecords(admin, 19, 7);
        }
    }

    private static void sendShared(Producer<byte[], byte[]> producer, int records) throws Exception {
        for (int sent = 0; sent < records; sent++) {
            producer.send(new ProducerRecord<>("shared", new byte[1])).get();
        }
    }

    private static void assertSharedRecords(Admin admin, long all, long anonymous) {
        PartitionId id = new PartitionId("shared", 0);
        await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(PartitionTrial.findAnonymousRecords(new ClientPositionReader(admin, AWAITER)
                            .readPositions(List.of(id))
                            .getOrDefault(id, List.of())))
                    .contains(anonymous);
            assertThat(new ProducerReader(admin, AWAITER)
                            .sampleProducers(topic -> true)
                            .topics())
                    .containsEntry("shared", new ProducerSample.TopicRecords(all, anonymous));
        });
    }

    private static ProducerState awaitCommitMarker(Admin admin) {
        TopicPartition partition = new TopicPartition(PARTITION.topic(), PARTITION.partition());
        return await().atMost(LIMIT)
                .until(
                        () -> admin.describeProducers(List.of(partition))
                                .partitionResult(partition)
                                .get()
                                .activeProducers()
                                .get(0),
                        state -> state.currentTransactionStartOffset().isEmpty());
    }

    private static <T> T join(KafkaFuture<T> future, String action) {
        assertThat(future).as(action).succeedsWithin(LIMIT);
        return future.toCompletionStage().toCompletableFuture().join();
    }
}
