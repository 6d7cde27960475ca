package io.convoy.lab.nodes;

import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.servers.KafkaId;
import io.convoy.lab.servers.KafkaKind;
import io.convoy.lab.servers.KafkaSettings;
import io.convoy.lab.software.LoopbackDaemon;
import io.convoy.lab.software.ServerArtifact;
import io.convoy.provision.NodeOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds the node orders for a small Kafka cluster in one datacenter. By default every node is both broker and
 * controller and has its own rack ({@code <datacenter>-r1} and so on).
 *
 * @param controllers the {@code address:port} endpoints of the quorum that the nodes join as observers, or an empty
 *     list to form a new quorum
 * @param settings additional {@code server.properties} settings for every node
 */
public record KafkaLayout(
        ClusterName cluster, Brokers brokers, List<String> controllers, Map<String, String> settings) {

    /** The Kafka version that labs run by default. */
    public static final String USUAL_VERSION = "4.3.1";

    private static final int FIRST_ID_APART = 100;

    /**
     * The broker settings that apply unless {@link #settings} overrides them. The internal topics have few partitions,
     * so that they migrate quickly.
     */
    private static final Map<String, String> TEST_CLUSTER = Map.of(
            "auto.create.topics.enable", "false",
            "default.replication.factor", "3",
            "group.initial.rebalance.delay.ms", "0",
            "min.insync.replicas", "2",
            "offsets.topic.num.partitions", "5",
            "transaction.state.log.num.partitions", "5");

    public KafkaLayout {
        controllers = List.copyOf(controllers);
        settings = Map.copyOf(settings);
    }

    /**
     * The placement and numbering of a group of brokers.
     *
     * @param addressPrefix the first three octets of the addresses, for example {@code 127.21.1}; the last octet counts
     *     from 1
     * @param firstId the node id of the first broker
     * @param racks the number of racks, which are assigned round-robin, or 0 for brokers without {@code broker.rack}
     */
    public record Brokers(String datacenter, String block, int count, int firstId, String version, int racks) {

        private List<String> addresses() {
            return numbers().mapToObj(this::address).toList();
        }

        private IntStream numbers() {
            return IntStream.rangeClosed(1, count);
        }

        private String address(int number) {
            return block + "." + number;
        }

        private String rack(int number) {
            return datacenter + "-r" + ((number - 1) % Math.max(1, racks) + 1);
        }

        private int id(int number) {
            return firstId + number - 1;
        }
    }

    /** Returns the layout of a new cluster with the default version and node ids from 1. */
    public static KafkaLayout first(String cluster, String datacenter, String block, int brokers) {
        return new KafkaLayout(
                new ClusterName(cluster),
                new Brokers(datacenter, block, brokers, 1, USUAL_VERSION, brokers),
                List.of(),
                Map.of());
    }

    /**
     * Returns the layout of additional nodes in another datacenter. Their node ids are 100 higher, and they join the
     * quorum as observers.
     */
    public KafkaLayout beside(String datacenter, String block, int count) {
        Brokers others =
                new Brokers(datacenter, block, count, brokers.firstId() + FIRST_ID_APART, brokers.version(), count);
        return new KafkaLayout(cluster, others, controllerEndpoints(), settings);
    }

    public KafkaLayout withSettings(Map<String, String> other) {
        return new KafkaLayout(cluster, brokers, controllers, other);
    }

    /**
     * Returns the same nodes as brokers in ZooKeeper mode, using the last Kafka release that supports it.
     *
     * @param connectString the value of {@code zookeeper.connect}, in the form {@code address:port,…/chroot}
     */
    public KafkaLayout onZooKeeper(String connect) {
        Brokers old = new Brokers(
                brokers.datacenter(),
                brokers.block(),
                brokers.count(),
                brokers.firstId(),
                ServerArtifact.LAST_KAFKA_WITH_ZOOKEEPER,
                brokers.racks());
        Map<String, String> all = new TreeMap<>(settings);
        all.put(KafkaSettings.ZOOKEEPER, connect);
        return new KafkaLayout(cluster, old, List.of(), all);
    }

    /** Returns the same nodes, alternating between two availability zones. */
    public KafkaLayout inTwoZones() {
        Brokers zoned = new Brokers(
                brokers.datacenter(), brokers.block(), brokers.count(), brokers.firstId(), brokers.version(), 2);
        return new KafkaLayout(cluster, zoned, controllers, settings);
    }

    /** Returns the same nodes as dedicated controllers. */
    public KafkaLayout asControllers() {
        return withRoles("controller", controllers);
    }

    /** Returns the same nodes as dedicated brokers that use the given layout's controllers. */
    public KafkaLayout ledBy(KafkaLayout quorum) {
        return withRoles("broker", quorum.controllerEndpoints());
    }

    private KafkaLayout withRoles(String roles, List<String> quorum) {
        Map<String, String> all = new TreeMap<>(settings);
        all.put(KafkaSettings.ROLES, roles);
        return new KafkaLayout(cluster, brokers, quorum, all);
    }

    /** Returns the same nodes with JMX enabled on each node's own address. */
    public KafkaLayout withJmx() {
        Map<String, String> all = new TreeMap<>(settings);
        all.put(KafkaSettings.JMX_PORT, Integer.toString(LoopbackDaemon.JMX_PORT));
        return new KafkaLayout(cluster, brokers, controllers, all);
    }

    public boolean hasJmx() {
        return settings.containsKey(KafkaSettings.JMX_PORT);
    }

    /**
     * Returns the same nodes with a static quorum, whose voters are listed in the configuration as before Kafka 3.9.
     */
    public KafkaLayout withStaticQuorum() {
        Map<String, String> all = new TreeMap<>(settings);
        all.put(
                KafkaSettings.VOTERS,
                brokers.numbers()
                        .mapToObj(number -> brokers.id(number) + "@"
                                + new Endpoint(brokers.address(number), KafkaKind.CONTROLLER_PORT))
                        .collect(Collectors.joining(",")));
        return new KafkaLayout(cluster, brokers, controllers, all);
    }

    public List<String> addresses() {
        return brokers.addresses();
    }

    /** Returns the value of {@code bootstrap.servers} for clients. */
    public String bootstrapServers() {
        return addresses().stream()
                .map(address -> new Endpoint(address, KafkaKind.BROKER_PORT).toString())
                .collect(Collectors.joining(","));
    }

    public List<NodeOrder> orders() {
        return brokers.numbers().mapToObj(this::order).toList();
    }

    private NodeOrder order(int number) {
        return new NodeOrder(
                cluster,
                brokers.datacenter().replace('_', '-') + "-" + number,
                new NodeOrder.Placement(brokers.datacenter(), brokers.rack(number), Optional.empty()),
                Optional.of(brokers.address(number)),
                "kafka",
                brokers.version(),
                settings(number));
    }

    private Map<String, String> settings(int number) {
        Map<String, String> all = new TreeMap<>(settings);
        TEST_CLUSTER.forEach(all::putIfAbsent);
        all.putIfAbsent(KafkaSettings.NODE_ID, Integer.toString(brokers.id(number)));
        if (!all.containsKey(KafkaSettings.ZOOKEEPER)) {
            addQuorum(all);
        }
        new KafkaSettings(all).plainListeners(brokers.address(number)).forEach(all::putIfAbsent);
        if (brokers.racks() > 0) {
            all.putIfAbsent("broker.rack", brokers.rack(number));
        }
        return all;
    }

    private void addQuorum(Map<String, String> all) {
        all.putIfAbsent(KafkaSettings.CLUSTER_ID, KafkaId.derivedFrom(cluster.value()));
        all.putIfAbsent(KafkaSettings.ROLES, KafkaSettings.BOTH_ROLES);
        // Include this layout's own controllers, because only they remain if a node restarts after the others are
        // retired.
        all.putIfAbsent(
                KafkaSettings.BOOTSTRAP_CONTROLLERS,
                Stream.concat(controllers.stream(), isLed() ? Stream.empty() : controllerEndpoints().stream())
                        .collect(Collectors.joining(",")));
        if (controllers.isEmpty() && !all.containsKey(KafkaSettings.VOTERS)) {
            all.putIfAbsent(KafkaSettings.INITIAL_CONTROLLERS, initialControllers());
        }
    }

    private boolean isLed() {
        return "broker".equals(settings.get(KafkaSettings.ROLES));
    }

    private List<String> controllerEndpoints() {
        return addresses().stream()
                .map(address -> new Endpoint(address, KafkaKind.CONTROLLER_PORT).toString())
                .toList();
    }

    private String initialControllers() {
        return brokers.numbers().mapToObj(this::initialController).collect(Collectors.joining(","));
    }

    private String initialController(int number) {
        return KafkaSettings.initialController(brokers.id(number), brokers.address(number));
    }
}
