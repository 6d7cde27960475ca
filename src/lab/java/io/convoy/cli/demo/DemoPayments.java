package io.convoy.cli.demo;

import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.lab.kafkaclients.TopicLoader;
import io.convoy.lab.kafkaclients.TopicOrder;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.Lab;
import java.util.List;
import java.util.Map;

/** The Kafka cluster {@code payments} of {@code inventory/demo.yaml}. Its two brokers also form the KRaft quorum. */
public final class DemoPayments implements DemoCluster {

    public static final ClusterName CLUSTER = new ClusterName("payments");

    private static final int BROKERS = 2;
    private static final int WITNESS_PARTITIONS = 2;
    private static final Map<String, String> TWO_COPIES = Map.of(
            "default.replication.factor", "2",
            "min.insync.replicas", "1",
            "offsets.topic.num.partitions", "2",
            "offsets.topic.replication.factor", "2",
            "transaction.state.log.num.partitions", "2",
            "transaction.state.log.replication.factor", "2",
            "transaction.state.log.min.isr", "1");
    private static final KafkaLayout OLD = KafkaLayout.first(CLUSTER.value(), "pay_old", "127.32.1", BROKERS)
            .withSettings(TWO_COPIES)
            .withJmx();
    private static final KafkaLayout NEW = KafkaLayout.first(CLUSTER.value(), "pay_new", "127.32.2", BROKERS);
    private static final DemoBrokers NODES = new DemoBrokers(OLD, NEW);

    private final Lab lab;

    DemoPayments(Lab lab) {
        this.lab = lab;
    }

    @Override
    public void start() {
        lab.kafka(OLD.cluster(), OLD.orders()).start();
    }

    @Override
    public void fill(ByteSize data) {
        String servers = OLD.bootstrapServers();
        TopicLoader.load(servers, new TopicOrder("history", 1, 4, new ByteSize(data.bytes() / BROKERS / BROKERS)));
        NODES.makeTopics(WITNESS_PARTITIONS);
    }

    @Override
    public String name() {
        return CLUSTER.value();
    }

    @Override
    public String story() {
        return "2 real Kafka brokers on " + OLD.addresses() + " → 2 new ones";
    }

    @Override
    public Map<String, String> secrets() {
        return Map.of();
    }

    @Override
    public DemoUsers use(ConvoyClient convoy) {
        return NODES.use();
    }

    @Override
    public List<String> independentLook(boolean rolledBack) {
        return NODES.independentLook(rolledBack);
    }
}
