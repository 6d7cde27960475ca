package io.convoy.engine.kafka.simulation.twoclusters;

import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.migration.webhook.delivery.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Runs the contract on one real broker, whose periodic work is only made more frequent. It waits for offsets to expire. */
@Tag("nightly")
class BrokerRecordsIT extends RecordContract {

    private static final String SERVERS = KafkaClusterPair.SOURCE.bootstrapServers();

    private final Admin admin = KafkaClusterPair.createAdmin(KafkaClusterPair.SOURCE);

    @BeforeAll
    static void startBroker() throws Exception {
        KafkaClusterPair.startSource(Map.of(
                "offsets.retention.minutes", String.valueOf(OFFSETS_RETENTION.toMinutes()),
                "offsets.retention.check.interval.ms", "1000",
                "log.retention.check.interval.ms", "1000",
                "log.cleaner.backoff.ms", "500"));
    }

    @AfterEach
    void closeAdmin() {
        admin.close();
    }

    @AfterAll
    static void deleteBroker() {
        KafkaClusterPair.deleteNodes();
    }

    @Override
    Admin admin() {
        return admin;
    }

    @Override
    Consumer<byte[], byte[]> openConsumer() {
        return createConsumer("isolation.level", "read_committed");
    }

    private static Consumer<byte[], byte[]> createConsumer(String setting, String value) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", SERVERS, setting, value),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }

    @Override
    void send(TopicPartition partition, Delivery delivery, String key, @Nullable String value) throws Exception {
        boolean isTransactional = delivery == Delivery.COMMITTED || delivery == Delivery.ABORTED;
        Map<String, Object> settings = isTransactional
                ? Map.of("bootstrap.servers", SERVERS, "transactional.id", TRANSACTIONAL_ID)
                : Map.of("bootstrap.servers", SERVERS, "enable.idempotence", delivery == Delivery.IDEMPOTENT);
        try (Producer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            if (isTransactional) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            producer.send(new ProducerRecord<>(partition.topic(), key, value)).get();
            if (delivery == Delivery.COMMITTED) {
                producer.commitTransaction();
            } else if (delivery == Delivery.ABORTED) {
                producer.abortTransaction();
            }
        }
    }

    @Override
    long joinGroup(String group, TopicPartition partition, Runnable whileJoined) {
        try (Consumer<byte[], byte[]> consumer = createConsumer("group.id", group)) {
            List<Long> offsets = new ArrayList<>();
            consumer.subscribe(List.of(partition.topic()));
            await().pollInSameThread().atMost(Duration.ofMinutes(2)).until(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> offsets.add(record.offset()));
                return !consumer.assignment().isEmpty();
            });
            whileJoined.run();
            return offsets.isEmpty() ? consumer.position(partition) : offsets.get(0);
        }
    }

    @Override
    void waitOneSecond() throws InterruptedException {
        Thread.sleep(1_000);
    }
}
