package io.convoy.lab.kafkaclients;

import io.convoy.lab.servers.LabKafkaClientFactory;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Creates topics and fills them with incompressible data, using one transaction per topic. A consumer group then
 * commits the end offsets, so that both of Kafka's internal topics exist as well.
 */
public final class TopicLoader {

    private final LabKafkaClientFactory clientFactory;
    private final TopicLoadSpec spec;

    private TopicLoader(LabKafkaClientFactory clientFactory, TopicLoadSpec spec) {
        this.clientFactory = clientFactory;
        this.spec = spec;
    }

    public static void load(String bootstrapServers, TopicLoadSpec spec) {
        TopicLoader loader = new TopicLoader(new LabKafkaClientFactory(bootstrapServers), spec);
        loader.createTopics();
        loader.fillTopics();
        loader.commitEndOffsets();
    }

    /** Creates a topic without records, unless it exists. */
    public static void createEmptyTopic(
            String bootstrapServers, String topic, int partitions, int replicas, Map<String, String> configuration) {
        try (LabTopicCreator topics = new LabTopicCreator(new LabKafkaClientFactory(bootstrapServers))) {
            topics.createTopic(new NewTopic(topic, partitions, (short) replicas).configs(configuration));
        }
    }

    private void createTopics() {
        try (LabTopicCreator topics = new LabTopicCreator(clientFactory)) {
            spec.topicNames().forEach(topic -> topics.createTopic(topic, spec.partitions()));
        }
    }

    private void fillTopics() {
        String transactionalId = spec.prefix() + "-loader";
        try (Producer<byte[], byte[]> producer =
                clientFactory.createProducer(Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId))) {
            producer.initTransactions();
            for (String topic : spec.topicNames()) {
                producer.beginTransaction();
                fillTopic(producer, topic);
                producer.commitTransaction();
            }
        }
    }

    private void fillTopic(Producer<byte[], byte[]> producer, String topic) {
        for (long number = 0; number < spec.recordsPerTopic(); number++) {
            byte[] payload = new byte[TopicLoadSpec.RECORD_BYTES];
            new SplittableRandom(number).nextBytes(payload);
            int partition = Math.toIntExact(number % spec.partitions());
            // A failed send is reported when the transaction is committed.
            var unused = producer.send(new ProducerRecord<>(topic, partition, null, payload));
        }
    }

    private void commitEndOffsets() {
        try (Consumer<byte[], byte[]> consumer = clientFactory.createGroupConsumer(spec.group())) {
            List<TopicPartition> partitions =
                    spec.topicNames().stream().flatMap(this::partitionsOf).toList();
            consumer.assign(partitions);
            consumer.seekToEnd(partitions);
            partitions.forEach(consumer::position);
            consumer.commitSync();
        }
    }

    private Stream<TopicPartition> partitionsOf(String topic) {
        return IntStream.range(0, spec.partitions()).mapToObj(partition -> new TopicPartition(topic, partition));
    }
}
