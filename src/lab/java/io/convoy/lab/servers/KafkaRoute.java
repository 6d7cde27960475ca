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
public record KafkaRoute(String bootstrapServers) {

    /**
     * The client id of admin clients. The lab's provisioner queries brokers on Convoy's behalf and must not count as an
     * application that still uses them.
     */
    private static final String TOOL_CLIENT_ID = "convoy";

    public Admin admin(Duration limit) {
        int millis = Math.toIntExact(limit.toMillis());
        return Admin.create(with(Map.of(
                CommonClientConfigs.CLIENT_ID_CONFIG,
                TOOL_CLIENT_ID,
                CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG,
                millis,
                CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG,
                millis)));
    }

    /** Creates an idempotent producer with {@code acks=all}, which neither loses, duplicates nor reorders records. */
    public Producer<byte[], byte[]> producer(Map<String, Object> further) {
        Map<String, Object> settings = with(further);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Creates a consumer in a group. It starts at the earliest offset if the group has no committed offset. */
    public Consumer<byte[], byte[]> member(String group) {
        return consumer(Map.of(ConsumerConfig.GROUP_ID_CONFIG, group));
    }

    /** Creates a consumer that belongs to no group. */
    public Consumer<byte[], byte[]> reader() {
        return consumer(Map.of());
    }

    /** Creates a consumer that belongs to no group and skips the records of aborted and open transactions. */
    public Consumer<byte[], byte[]> committedReader() {
        return consumer(Map.of(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed"));
    }

    private Consumer<byte[], byte[]> consumer(Map<String, Object> further) {
        Map<String, Object> settings = with(further);
        settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private Map<String, Object> with(Map<String, Object> further) {
        Map<String, Object> settings = new HashMap<>(further);
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        return settings;
    }
}
