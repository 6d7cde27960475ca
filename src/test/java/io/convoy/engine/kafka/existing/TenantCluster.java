package io.convoy.engine.kafka.existing;

import static io.convoy.engine.kafka.existing.TestAcls.acl;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.connection.SaslProperties;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.engine.kafka.twoclusters.TenantAcls;
import io.convoy.inventory.model.KafkaSecurity;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.ServerPlugins;
import io.convoy.lab.nodes.TestLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A stock broker that others operate. It has a topic policy, keeps records for one hour by default, gives Convoy only
 * the manual's rights, and serves another tenant, whose clients run until it is closed.
 */
public final class TenantCluster implements AutoCloseable {

    public static final KafkaLayout LAYOUT = KafkaLayout.newCluster("platform", "dc_platform", "127.22.3", 1);
    public static final String WORKER_ADDRESS = "127.22.4.1";

    private static final String ADDRESS = LAYOUT.addresses().get(0);
    private static final String TOPIC = "other-payments";
    private static final String GROUP = "other-billing";
    private static final String ALIAS = "ledger-dc_from";
    private static final Path LOGIN = TestLab.DIRECTORY.resolve("lab-secrets").resolve("platform");

    private final LabNode broker;
    private final Admin admin = KafkaClusterPair.createAdmin(LAYOUT);
    private final AtomicLong tenantRecords = new AtomicLong();
    private final CompletableFuture<Void> tenant;
    private volatile boolean isClosed;

    private TenantCluster(LabNode broker, String pattern) throws Exception {
        this.broker = broker;
        List<AclBinding> acls = new ArrayList<>(List.of(
                acl("convoy ALLOW DESCRIBE CLUSTER kafka-cluster"), acl("convoy ALLOW ALTER CLUSTER kafka-cluster"),
                acl("convoy ALLOW READ GROUP " + pattern), acl("convoy ALLOW READ GROUP " + ALIAS + "-mm2"),
                acl("convoy ALLOW WRITE TRANSACTIONAL_ID " + ALIAS + "-mm2*"),
                        acl("convoy ALLOW WRITE TRANSACTIONAL_ID connect-cluster-" + ALIAS + "-mm2"),
                acl("convoy DENY ALL TOPIC other*"), acl("convoy DENY ALL GROUP other*"),
                acl("other ALLOW ALL TOPIC other*"), acl("other ALLOW READ GROUP other*")));
        for (String operation : List.of("CREATE", "DELETE", "READ", "WRITE", "ALTER", "ALTER_CONFIGS")) {
            Stream.of(pattern, "mm2-*", ALIAS + ".*")
                    .forEach(topics -> acls.add(acl("convoy ALLOW " + operation + " TOPIC " + topics)));
        }
        admin.createAcls(acls).all().get();
        admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
        this.tenant = CompletableFuture.runAsync(this::runTenant, task -> new Thread(task, "other-tenant").start());
    }

    /** Starts the cluster. Convoy may use all names that do not start with {@code other}. */
    public static TenantCluster start() throws Exception {
        return start("*", () -> null);
    }

    /**
     * Starts the cluster, and runs the task while the broker starts.
     *
     * @param pattern the topics and groups that Convoy may use, such as {@code shop*}
     */
    public static TenantCluster start(String pattern, Callable<?> meanwhile) throws Exception {
        Files.createDirectories(LOGIN.getParent());
        Files.writeString(LOGIN, "convoy:convoy-secret");
        Files.writeString(Path.of(LOGIN + ".user"), "convoy");
        Files.writeString(Path.of(LOGIN + ".password"), "convoy-secret");
        Map<String, String> settings = new TreeMap<>(Map.of(
                "listeners",
                        "PLAINTEXT://%1$s:9092,CONTROLLER://%1$s:9093,SASL_PLAINTEXT://%1$s:9095".formatted(ADDRESS),
                "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms", "PLAIN",
                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        Stream.of("convoy", "other", "shop")
                                .map(user -> " user_%1$s=\"%1$s-secret\"".formatted(user))
                                .collect(Collectors.joining("", PlainLoginModule.class.getName() + " required", ";")),
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS",
                "create.topic.policy.class.name", ServiceTopicPolicy.class.getName(),
                "log.retention.hours", "1"));
        Stream.of(
                        "default.replication.factor",
                        "min.insync.replicas",
                        "offsets.topic.replication.factor",
                        "transaction.state.log.replication.factor",
                        "transaction.state.log.min.isr")
                .forEach(key -> settings.put(key, "1"));
        LabNode broker = TestLab.lab()
                .defineKafkaCluster(
                        LAYOUT.cluster(), LAYOUT.withSettings(settings).orders())
                .nodes()
                .get(0);
        ServerPlugins.launchWith(ServiceTopicPolicy.class, broker);
        meanwhile.call();
        broker.awaitReady(Duration.ofMinutes(5));
        return new TenantCluster(broker, pattern);
    }

    /** Returns the keys of the target of cluster {@code ledger}, one to a line and not indented, without the strategy. */
    public static String targetYaml() {
        return """
                existing: true
                datacenters: [{name: dc_to, replaces: dc_from}]
                access: {contactPoints: ["%s:9095"], securityProtocol: SASL_PLAINTEXT, saslMechanism: PLAIN, credentials: "file:%s"}
                workers: [{name: mirror-1, address: %s}]
                """.formatted(ADDRESS, LOGIN, WORKER_ADDRESS);
    }

    /** Returns the listener without a login, whose clients are super users. */
    public static String bootstrapServers() {
        return LAYOUT.bootstrapServers();
    }

    /** Returns the client settings of {@code shop}, who has no rights at first, or of the tenant {@code other}. */
    public static Map<String, Object> loginAs(String user) {
        Map<String, Object> settings =
                new HashMap<>(SaslProperties.forPassword(KafkaSecurity.Mechanism.PLAIN, user, user + "-secret"));
        settings.putAll(Map.of("bootstrap.servers", ADDRESS + ":9095", "security.protocol", "SASL_PLAINTEXT"));
        return settings;
    }

    public Admin admin() {
        return admin;
    }

    /** Reads the codec of the topic's first batch from the broker's disk. It is in the low bits of the batch's attributes. */
    public String readCodec(String topic) throws IOException {
        Path segment =
                broker.configurationDirectory().resolveSibling("data/log/" + topic + "-0/" + "0".repeat(20) + ".log");
        return List.of("none", "gzip", "snappy", "lz4", "zstd").get(Files.readAllBytes(segment)[22] & 7);
    }

    private void runTenant() {
        Map<String, Object> settings = loginAs("other");
        settings.putAll(Map.of("group.id", GROUP, "auto.offset.reset", "earliest"));
        try (var producer = new KafkaProducer<>(loginAs("other"), new StringSerializer(), new StringSerializer());
                var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            long sent = 0;
            while (!isClosed) {
                var records = consumer.poll(Duration.ofMillis(300));
                records.forEach(
                        entry -> assertThat(entry.value()).isEqualTo(Long.toString(tenantRecords.getAndIncrement())));
                if (records.isEmpty() && !consumer.assignment().isEmpty()) {
                    producer.send(new ProducerRecord<>(TOPIC, Long.toString(sent++)))
                            .get();
                }
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError("The other tenant could not write", e);
        }
    }

    /** Asserts that the tenant still writes and reads without a gap, and describes its topic and its ACLs. */
    public List<String> describeTenant() throws Exception {
        return describeAll().stream().filter(line -> line.contains("other")).toList();
    }

    /** Makes the same assertion, and describes all topics with their ids and settings, all ACLs and all quotas. */
    public List<String> describeAll() throws Exception {
        long before = tenantRecords.get();
        await().atMost(Duration.ofMinutes(2)).until(() -> tenant.isDone() || tenantRecords.get() > before);
        assertThat(tenant).isNotDone();
        Set<String> lines = new TreeSet<>();
        for (var topic : admin.listTopics().listings().get()) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
            lines.add(topic.name() + " " + topic.topicId() + " "
                    + admin.describeConfigs(List.of(resource)).all().get().values().stream()
                            .flatMap(config -> config.entries().stream())
                            .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                            .map(entry -> entry.name() + "=" + entry.value())
                            .sorted()
                            .toList());
        }
        admin.describeAcls(AclBindingFilter.ANY).values().get().forEach(acl -> lines.add(TenantAcls.describe(acl)));
        lines.add("quotas "
                + admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get());
        return List.copyOf(lines);
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            tenant.join();
        } finally {
            admin.close();
            broker.retire();
        }
    }
}
