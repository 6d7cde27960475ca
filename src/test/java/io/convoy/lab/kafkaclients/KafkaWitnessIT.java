package io.convoy.lab.kafkaclients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestKafka;
import io.convoy.lab.servers.LabKafkaClientFactory;
import io.convoy.lab.witness.NumberedRecord;
import io.convoy.lab.witness.RecordFaults;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("kafka")
@Tag("release")
class KafkaWitnessIT {

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String SOURCE = TestKafka.SOURCE.bootstrapServers();

    @AfterAll
    static void end() {
        TestKafka.deleteNodes();
    }

    @Test
    void aWitnessDetectsDeletedAndDuplicatedRecords() throws Exception {
        TestKafka.source();
        KafkaWitness.createTopic(SOURCE, 3);

        try (KafkaWitness witness = KafkaWitness.start(SOURCE, 200);
                Admin admin = Admin.create(Map.of("bootstrap.servers", SOURCE));
                Producer<byte[], byte[]> otherProducer = new LabKafkaClientFactory(SOURCE).createProducer(Map.of())) {
            await().atMost(LIMIT).until(() -> witness.deliveredCount() > 200);
            witness.stop();
            TopicPartition first = new TopicPartition(KafkaWitness.TOPIC, 0);
            answer(admin.deleteRecords(Map.of(first, RecordsToDelete.beforeOffset(5)))
                    .all());
            otherProducer
                    .send(new NumberedRecord(1, 7).toProducerRecord(KafkaWitness.TOPIC))
                    .get(2, TimeUnit.MINUTES);
            KafkaWitnessReport report = witness.stopAndReport();

            assertThat(report.faults()).as(report.describe()).isEqualTo(new RecordFaults(5, 0, 1, 0, 0));
            assertThat(report.flawless()).isFalse();
        }
    }

    @Test
    void aBrokerListensOnItsOwnAddressOnly() throws Exception {
        LabNode first = TestKafka.source().requireNode("dc-old-1");

        assertThat(ListeningSockets.listFor(first.pid().orElseThrow()))
                .containsExactlyInAnyOrder("127.21.1.1:9092", "127.21.1.1:9093", "127.21.1.1:7199");
    }

    private static <T> T answer(KafkaFuture<T> future) throws Exception {
        return future.get(2, TimeUnit.MINUTES);
    }
}
