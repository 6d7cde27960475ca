package io.convoy.lab.servers;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Creates the lab's clients for one Kafka cluster.
 *
 * @param bootstrapServers comma-separated {@code address:port} endpoints
 */
public record LabKafkaClientFactory(String bootstrapServers) {

    /**
     * The client id of the admin clients, which is the same as Convoy's own. Convoy's check for remaining clients
     * therefore does not mistake their requests for those of an application that still uses the brokers.
     */
    private static final String TOOL_CLIENT_ID = "convoy";

    public Admin createAdmin(Duration timeout) {
        int millis = Math.toIntExact(timeout.toMillis());
        return Admin.create(withBootstrapServers(Map.of(
                CommonClientConfigs.CLIENT_ID_CONFIG,
                TOOL_CLIENT_ID,
                CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG,
                millis,
                CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG,
                millis)));
    }

    /** Creates an idempotent producer with {@code acks=all}, which neither loses, duplicates nor reorders records. */
    public Producer<byte[], byte[]> createProducer(Map<String, Object> extraSettings) {
        Map<String, Object> settings = withBootstrapServers(extraSettings);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Creates a consumer in a group. It starts at the earliest offset if the group has no committed offset. */
    public Consumer<byte[], byte[]> createGroupConsumer(String group) {
        return createConsumer(Map.of(ConsumerConfig.GROUP_ID_CONFIG, group));
    }

    /** Creates a consumer that belongs to no group. */
    public Consumer<byte[], byte[]> createStandaloneConsumer() {
        return createConsumer(Map.of());
    }

    /** Creates a consumer that belongs to no group and skips the records of aborted and open transactions. */
    public Consumer<byte[], byte[]> createReadCommittedConsumer() {
        return createConsumer(Map.of(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed"));
    }

    private Consumer<byte[], byte[]> createConsumer(Map<String, Object> extraSettings) {
        Map<String, Object> settings = withBootstrapServers(extraSettings);
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private Map<String, Object> withBootstrapServers(Map<String, Object> extraSettings) {
        Map<String, Object> settings = new HashMap<>(extraSettings);
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        return settings;
    }
}
