package io.convoy.cli.demo;

import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.lab.kafkaclients.TopicLoader;
import io.convoy.lab.kafkaclients.TopicOrder;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.ZooKeeperLayout;
import java.util.List;
import java.util.Map;

/**
 * The Kafka cluster {@code clicks} of {@code inventory/demo.yaml}. Its three brokers share a ZooKeeper ensemble with
 * another cluster, {@code views}, which is not migrated.
 */
public final class DemoClicks implements DemoCluster {

    public static final ClusterName CLUSTER = new ClusterName("clicks");

    private static final int BROKERS = 3;
    private static final int WITNESS_PARTITIONS = 6;
    private static final ZooKeeperLayout ENSEMBLE =
            new ZooKeeperLayout(new ClusterName("shared"), "zk_old", "127.31.9", 1);
    private static final KafkaLayout OLD = KafkaLayout.first(CLUSTER.value(), "kafka_old", "127.31.1", BROKERS)
            .inTwoZones()
            .withJmx()
            .onZooKeeper(connect("/clicks"));
    private static final KafkaLayout NEW =
            KafkaLayout.first(CLUSTER.value(), "kafka_new", "127.31.2", BROKERS).onZooKeeper(connect("/clicks"));
    private static final KafkaLayout NEIGHBOUR = KafkaLayout.first("views", "views", "127.31.8", 1)
            .withSettings(Map.of(
                    "default.replication.factor", "1",
                    "min.insync.replicas", "1",
                    "offsets.topic.replication.factor", "1",
                    "transaction.state.log.replication.factor", "1",
                    "transaction.state.log.min.isr", "1"))
            .onZooKeeper(connect("/views"));
    private static final DemoBrokers NODES = new DemoBrokers(OLD, NEW);

    private final Lab lab;

    DemoClicks(Lab lab) {
        this.lab = lab;
    }

    private static String connect(String chroot) {
        return ENSEMBLE.endpoints().get(0) + chroot;
    }

    @Override
    public void start() {
        lab.zookeeper(ENSEMBLE.cluster(), ENSEMBLE.orders()).start();
        lab.kafka(OLD.cluster(), OLD.orders()).start();
        lab.kafka(NEIGHBOUR.cluster(), NEIGHBOUR.orders()).start();
    }

    /** Creates topics of several kinds and loads records into them. */
    @Override
    public void fill(ByteSize data) {
        String servers = OLD.bootstrapServers();
        TopicLoader.load(servers, new TopicOrder("history", 2, 3, new ByteSize(data.bytes() / BROKERS)));
        TopicLoader.make(servers, "two-zones", 3, 2, Map.of("min.insync.replicas", "1"));
        TopicLoader.make(servers, "compacted", 3, 3, Map.of("cleanup.policy", "compact"));
        TopicLoader.load(NEIGHBOUR.bootstrapServers(), new TopicOrder("seen", 2, 1, ByteSize.parse("1MiB")));
        NODES.makeTopics(WITNESS_PARTITIONS);
    }

    @Override
    public String name() {
        return CLUSTER.value();
    }

    @Override
    public String story() {
        return "3 real Kafka brokers on " + OLD.addresses()
                + ", and the ZooKeeper that they share → 3 new ones of each";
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
