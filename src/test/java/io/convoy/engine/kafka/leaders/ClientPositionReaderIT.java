package io.convoy.engine.kafka.leaders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.connection.ClusterStateReader.FutureAwaiter;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.lab.nodes.TestKafka;
import io.convoy.lab.servers.LabKafkaClientFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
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
        }

        assertThat(sequences).containsOnly(sequences.get(0));
        assertThat(positions)
                .filteredOn(position -> position.kind() == ClientPosition.Kind.PRODUCER)
                .hasSize(3)
                .doesNotHaveDuplicates();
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
