package io.convoy.reporting.export.destination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.reporting.export.SingleBroker;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Writes to topics of a real broker. Each test has its own topic and export. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("kafka")
class KafkaDestinationIT {

    private final Instant start = Clock.systemUTC().instant();
    private SingleBroker broker;
    private String topic;

    @BeforeAll
    void startBroker() {
        broker = new SingleBroker("export-topics", "127.57.1");
    }

    @BeforeEach
    void createTopic() throws ExecutionException, InterruptedException {
        topic = UUID.randomUUID().toString();
        broker.createTopic(topic);
    }

    @AfterAll
    void stopBroker() {
        broker.close();
    }

    @Test
    void aWriterThatWasOvertakenIsFencedAndThenAddsNoDuplicate() {
        try (Destination slow = open();
                Destination fast = open()) {
            put(slow, 1);
            put(fast, 1);
            put(fast, 2);

            assertThatThrownBy(() -> put(slow, 2)).isInstanceOf(DestinationException.class);
            put(slow, 2);
            put(slow, 3);
            assertThatThrownBy(() -> slow.putOnce(toPath(1), new byte[0], start))
                    .hasMessageContaining("already exists with other content");
        }

        assertThat(readNames()).containsExactly(toPath(1), toPath(2), toPath(3));
    }

    @Test
    void theOpenTransactionOfAKilledWriterIsAbortedAndItsSegmentWrittenOnce()
            throws ExecutionException, InterruptedException {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "transactional.id",
                KafkaDestination.TRANSACTIONAL_ID_PREFIX + topic);
        Producer<String, byte[]> killed =
                new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer());
        killed.initTransactions();
        killed.beginTransaction();
        killed.send(new ProducerRecord<>(topic, 0, toPath(1), new byte[] {1})).get();
        killed.close(Duration.ZERO);

        try (Destination successor = open()) {
            put(successor, 1);
        }

        assertThat(readNames()).containsExactly(toPath(1));
    }

    @Test
    void aCheckPassesAndNamesAMissingTopic() {
        List<String> passed = new ArrayList<>();
        try (Destination existing = open();
                Destination missing = new KafkaDestination(broker.bootstrapServers(), "missing", "")) {
            existing.check(passed::add);

            assertThat(passed).hasSize(3);
            assertThatThrownBy(() -> missing.check(passed::add)).hasMessageContaining("Topic missing does not exist");
        }
    }

    private Destination open() {
        return new KafkaDestination(broker.bootstrapServers(), topic, "");
    }

    private void put(Destination destination, int number) {
        destination.putOnce(toPath(number), new byte[] {(byte) number}, start);
    }

    private String toPath(int number) {
        return topic + "/" + number + ".jsonl.gz";
    }

    private List<String> readNames() {
        List<String> names = new ArrayList<>();
        try (Destination destination = open()) {
            destination.readAll(copy -> names.add(copy.name()));
        }
        return names;
    }
}
