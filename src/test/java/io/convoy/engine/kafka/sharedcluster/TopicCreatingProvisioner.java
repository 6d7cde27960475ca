package io.convoy.engine.kafka.sharedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Wraps the lab's provisioner, and creates a topic with one record at the worst moments: just before a broker stops,
 * and just after.
 */
final class TopicCreatingProvisioner implements Provisioner, AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Provisioner labProvisioner = TestLab.provisioner();
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final Map<String, Integer> replicationFactors = new TreeMap<>();

    TopicCreatingProvisioner(String bootstrapServers) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers, "acks", "1");
        admin = Admin.create(settings);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Returns the replication factor of each created topic. Each of them has one record. */
    Map<String, Integer> replicationFactors() {
        return replicationFactors;
    }

    /** Creates the topic on brokers that Kafka chooses. A repeated call does nothing. */
    void createTopicOnce(String name) {
        createTopicOnce(new NewTopic(name, 3, (short) 3), 3);
    }

    /** Creates the topic on the given brokers. A repeated call does nothing. */
    void createTopicOnce(String name, Integer... brokers) {
        createTopicOnce(new NewTopic(name, Map.of(0, List.of(brokers))), brokers.length);
    }

    private void createTopicOnce(NewTopic topic, int factor) {
        if (replicationFactors.put(topic.name(), factor) == null) {
            assertThat(admin.createTopics(List.of(topic)).all()).succeedsWithin(TIMEOUT);
            assertThat(producer.send(new ProducerRecord<>(topic.name(), 0, "key", "value")))
                    .succeedsWithin(TIMEOUT);
        }
    }

    long countRecords(String topic) throws ExecutionException, InterruptedException {
        TopicPartition firstPartition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(firstPartition, OffsetSpec.latest()))
                .partitionResult(firstPartition)
                .get()
                .offset();
    }

    @Override
    public ProvisionState readState(NodeOrder order) {
        return labProvisioner.readState(order);
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        return labProvisioner.provide(order);
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        createTopicOnce(
                "only-on-" + order.node(), Integer.valueOf(order.settings().getOrDefault(NodeOrder.NODE_ID_KEY, "")));
        return await().atMost(TIMEOUT)
                .until(() -> labProvisioner.stop(order), ProvisionState.Stopped.class::isInstance);
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        createTopicOnce("after-" + order.node());
        return labProvisioner.retireUnchecked(order);
    }

    @Override
    public void close() {
        producer.close();
        admin.close();
    }
}
