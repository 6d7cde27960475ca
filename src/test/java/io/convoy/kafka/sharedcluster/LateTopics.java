package io.convoy.kafka.sharedcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.lab.nodes.TestLab;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.Provisioner;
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
final class LateTopics implements Provisioner, AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final Provisioner lab = TestLab.provisioner();
    private final Admin admin;
    private final KafkaProducer<String, String> producer;
    private final Map<String, Integer> factors = new TreeMap<>();

    LateTopics(String bootstrapServers) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers, "acks", "1");
        admin = Admin.create(settings);
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Returns the replication factor of each created topic. Each of them has one record. */
    Map<String, Integer> factors() {
        return factors;
    }

    /** Creates the topic on brokers that Kafka chooses. A repeated call does nothing. */
    void create(String name) {
        create(new NewTopic(name, 3, (short) 3), 3);
    }

    /** Creates the topic on the given brokers. A repeated call does nothing. */
    void create(String name, Integer... brokers) {
        create(new NewTopic(name, Map.of(0, List.of(brokers))), brokers.length);
    }

    private void create(NewTopic topic, int factor) {
        if (factors.put(topic.name(), factor) == null) {
            assertThat(admin.createTopics(List.of(topic)).all()).succeedsWithin(LIMIT);
            assertThat(producer.send(new ProducerRecord<>(topic.name(), 0, "key", "value")))
                    .succeedsWithin(LIMIT);
        }
    }

    long records(String topic) throws ExecutionException, InterruptedException {
        TopicPartition first = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(first, OffsetSpec.latest()))
                .partitionResult(first)
                .get()
                .offset();
    }

    @Override
    public ProvisionState readState(NodeOrder order) {
        return lab.readState(order);
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        return lab.provide(order);
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        create("only-on-" + order.node(), Integer.valueOf(order.settings().getOrDefault(NodeOrder.NODE_ID_KEY, "")));
        return await().atMost(LIMIT).until(() -> lab.stop(order), ProvisionState.Stopped.class::isInstance);
    }

    @Override
    public ProvisionState retire(NodeOrder order) {
        create("after-" + order.node());
        return lab.retire(order);
    }

    @Override
    public void close() {
        producer.close();
        admin.close();
    }
}
