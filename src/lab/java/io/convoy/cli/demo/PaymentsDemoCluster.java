package io.convoy.cli.demo;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.kafkaclients.TopicLoadSpec;
import io.convoy.lab.kafkaclients.TopicLoader;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.servers.KafkaServerKind;
import io.convoy.lab.software.LoopbackDaemon;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The Kafka cluster {@code payments} of {@code inventory/demo.yaml}. Its two brokers run as local processes and also
 * form the KRaft quorum.
 */
public final class PaymentsDemoCluster implements DemoCluster {

    public static final ClusterName CLUSTER = new ClusterName("payments");

    private static final int BROKER_COUNT = 2;
    /** The partition count of each topic to which the demo's test clients (witnesses) write. */
    private static final int WITNESS_PARTITIONS = 2;

    private static final Map<String, String> TWO_REPLICA_SETTINGS = Map.of(
            "default.replication.factor", "2",
            "min.insync.replicas", "1",
            "offsets.topic.num.partitions", "2",
            "offsets.topic.replication.factor", "2",
            "transaction.state.log.num.partitions", "2",
            "transaction.state.log.replication.factor", "2",
            "transaction.state.log.min.isr", "1");
    private static final KafkaLayout SOURCE_LAYOUT = KafkaLayout.newCluster(
                    CLUSTER.value(), "pay_old", "127.32.1", BROKER_COUNT)
            .withSettings(TWO_REPLICA_SETTINGS)
            .withJmx();
    private static final KafkaLayout TARGET_LAYOUT =
            KafkaLayout.newCluster(CLUSTER.value(), "pay_new", "127.32.2", BROKER_COUNT);
    private static final DemoBrokers DEMO_BROKERS = new DemoBrokers(SOURCE_LAYOUT, TARGET_LAYOUT);

    private final Lab lab;

    PaymentsDemoCluster(Lab lab) {
        this.lab = lab;
    }

    /** Returns every endpoint on which an old or a new broker may listen. */
    static List<Endpoint> listEndpoints() {
        List<Integer> ports =
                List.of(KafkaServerKind.BROKER_PORT, KafkaServerKind.CONTROLLER_PORT, LoopbackDaemon.JMX_PORT);
        return Stream.concat(SOURCE_LAYOUT.addresses().stream(), TARGET_LAYOUT.addresses().stream())
                .flatMap(address -> ports.stream().map(port -> new Endpoint(address, port)))
                .toList();
    }

    @Override
    public void start() {
        lab.defineKafkaCluster(SOURCE_LAYOUT.cluster(), SOURCE_LAYOUT.orders()).start();
    }

    /**
     * Fills one {@code history} topic of four partitions, and creates the topics of the witnesses, the demo clients
     * that check for lost records. The topic gets a quarter of {@code dataSize}. Both brokers hold a replica, so the
     * cluster stores half of {@code dataSize}.
     */
    @Override
    public void loadData(ByteSize dataSize) {
        String servers = SOURCE_LAYOUT.bootstrapServers();
        TopicLoader.load(
                servers,
                new TopicLoadSpec("history", 1, 4, new ByteSize(dataSize.bytes() / BROKER_COUNT / BROKER_COUNT)));
        DEMO_BROKERS.createWitnessTopics(WITNESS_PARTITIONS);
    }

    @Override
    public String name() {
        return CLUSTER.value();
    }

    @Override
    public String describeMigration() {
        return "2 real Kafka brokers on " + SOURCE_LAYOUT.addresses() + " → 2 new ones";
    }

    @Override
    public Map<String, String> secrets() {
        return Map.of();
    }

    @Override
    public DemoWorkload startWorkload(ConvoyClient client) {
        return DEMO_BROKERS.startWorkload();
    }

    @Override
    public List<String> verifyIndependently(boolean rolledBack) {
        return DEMO_BROKERS.verifyIndependently(rolledBack);
    }
}
