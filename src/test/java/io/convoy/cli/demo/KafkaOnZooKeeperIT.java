package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.engine.kafka.zookeeper.SecuredZooKeeper;
import io.convoy.engine.kafka.zookeeper.ZooKeeperSecuritySettings;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.NodeRoute;
import io.convoy.lab.cassandraclients.LabTlsKey;
import io.convoy.lab.kafkaclients.KafkaWitness;
import io.convoy.lab.kafkaclients.TopicLoadSpec;
import io.convoy.lab.kafkaclients.TopicLoader;
import io.convoy.lab.kafkaclients.WitnessedRecords;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.nodes.ZooKeeperLayout;
import io.convoy.lab.servers.LabKafkaClientFactory;
import io.convoy.lab.servers.ZooKeeperServerKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The packaged Convoy moves Kafka clusters of several versions off secured ZooKeeper ensembles while clients use them.
 * Each cluster is moved up to its cutover, rolled back, and moved again to the end. Convoy is killed in both runs.
 */
@Tag("nightly")
@Timeout(1800)
class KafkaOnZooKeeperIT {

    private static final DemoDirectory DIRECTORY = new DemoDirectory(TestLab.DIRECTORY);
    private static final ClusterName CLUSTER = new ClusterName("ledger");
    private static final String PASSWORD = "the-brokers-password";
    private static final String LOGIN_MODULE = "org.apache.zookeeper.server.auth.DigestLoginModule required ";
    private static final String OPERATOR_RATE = "77000000";

    private static final Map<String, String> SASL_SERVER = Map.of(
            "authProvider.1",
            "org.apache.zookeeper.server.auth.SASLAuthenticationProvider",
            "jaas.conf/Server",
            LOGIN_MODULE + "user_kafka=\"" + PASSWORD + "\";");
    private static final Map<String, String> SASL_BROKER =
            Map.of("jaas.conf/Client", LOGIN_MODULE + "username=\"kafka\" password=\"" + PASSWORD + "\";");

    private static final String INVENTORY = """
        apiVersion: convoy/v1
        kind: Inventory
        fleet: zookeeper
        defaults: {environment: development, provider: lab, region: loopback}
        clusters:
          - name: ledger
            kind: kafka
            version: %s
            metadata: {mode: zookeeper, servers: %s, chroot: /ledger, credentials: 'env:LEDGER_ZOOKEEPER'%s}
            datacenters: [{name: old, nodes: %s}]
            access: {contactPoints: ["127.39.1.1:9092"], jmx: {port: 7199}}
            target:
              strategy: kafka-shared-cluster
              throttle: 20MiB
              zookeeperServers: %s
              settings: {%s}
              datacenters: [{name: new, replaces: old, nodes: %s}]
        """;

    private final SecuredZooKeeper zooKeeper;
    private final Map<String, String> secrets = new TreeMap<>(Map.of(
            "CONVOY_SECRETS_ENVIRONMENT",
            "*_ZOOKEEPER,ZOO*",
            "LEDGER_ZOOKEEPER",
            SecuredZooKeeper.SUPERUSER,
            "ZOOKEEPER_PASSWORD_KAFKA",
            PASSWORD,
            "ZOO_CFG_SUPERDIGEST",
            SecuredZooKeeper.digestOf(SecuredZooKeeper.SUPERUSER)));
    private Optional<NodeRoute.Tls> tls = Optional.empty();
    private List<Endpoint> oldServers = List.of();
    private List<Endpoint> newServers = listServers("127.39.4.", 2181);

    KafkaOnZooKeeperIT(@TempDir Path directory) {
        zooKeeper = new SecuredZooKeeper(directory);
        secrets.put("CONVOY_SECRETS_DIRECTORIES", directory.toString());
    }

    @AfterEach
    void deleteNodes() {
        listNodes().forEach(LabNode::retire);
    }

    @Test
    void kafka24OnZooKeeper34WithDigestAcls() throws Exception {
        startEnsemble("3.4.14", SASL_SERVER);
        zooKeeper.createTenant(tls, oldServers);
        KafkaLayout source = startBrokers("2.4.1", 2, SASL_BROKER);
        setOperatorRate(source);

        JsonNode run = moveRollBackAndMove(source, "", "");

        assertThat(listEvidence(run)).anyMatch(line -> line.contains("which ZooKeeper 3.4 does not report"));
        assertThat(zooKeeper.readText(tls, newServers, "/ledger/config/brokers/1"))
                .as("the rate that the broker hides")
                .contains(OPERATOR_RATE)
                .doesNotContain("follower.replication");
        assertThat(zooKeeper.readText(tls, newServers, "/ledger/config/brokers/3"))
                .doesNotContain("throttled");
        assertThat(zooKeeper.listIdentities(tls, newServers, "/ledger/brokers/ids/3"))
                .contains("sasl:kafka");
        assertOnlyTheTenantsCopyIsDeleted();
    }

    @Test
    void kafka34OnZooKeeper36WithDigestAclsByPromotion() throws Exception {
        Map<String, String> settings = new TreeMap<>(SASL_SERVER);
        settings.putAll(Map.of("reconfigEnabled", "true", "4lw.commands.whitelist", "conf,cons"));
        startEnsemble("3.6.3", settings);

        JsonNode run = moveRollBackAndMove(startBrokers("3.4.1", 1, SASL_BROKER), "", "");

        assertThat(listEvidence(run)).anyMatch(line -> line.startsWith("The voters of the ensemble are"));
        assertThat(zooKeeper.listIdentities(tls, newServers, "/ledger/brokers/ids/2"))
                .contains("sasl:kafka");
    }

    @Test
    void kafka39OnZooKeeper38WithTls() throws Exception {
        newServers = listServers("127.39.4.", 2281);
        zooKeeper.generateKey(Stream.concat(listServers("127.39.3.", 2281).stream(), newServers.stream())
                .toList());
        tls = Optional.of(zooKeeper.clientTls());
        for (String prefix : List.of("ZOO_CFG_SSL_", "ZOO_CFG_SSL_QUORUM_", "ZOOKEEPER_SSL_")) {
            zooKeeper
                    .storeSettings(prefix, LabTlsKey.PASSWORD)
                    .forEach((key, value) ->
                            secrets.put(key.toUpperCase(Locale.ROOT).replace('.', '_'), value));
        }
        startEnsemble(ZooKeeperServerKind.VERSION, zooKeeper.tlsServerSettings());
        zooKeeper.createTenant(tls, oldServers);
        Map<String, String> settings = new TreeMap<>(Map.of(
                "zookeeper.ssl.client.enable",
                "true",
                "zookeeper.clientCnxnSocket",
                "org.apache.zookeeper.ClientCnxnSocketNetty"));
        zooKeeper
                .storeSettings("zookeeper.ssl.", LabTlsKey.PASSWORD)
                .forEach((key, value) -> settings.put(key.toLowerCase(Locale.ROOT), value));
        String stores =
                (", securityProtocol: SSL, trustStore: 'file:%1$s', trustStorePassword: 'env:ZOOKEEPER_SSL_TRUSTSTORE_PASSWORD',"
                                + " keyStore: 'file:%1$s', keyStorePassword: 'env:ZOOKEEPER_SSL_KEYSTORE_PASSWORD'")
                        .formatted(zooKeeper.keyStore());

        moveRollBackAndMove(startBrokers("3.9.2", 1, settings), stores, "zoo.cfg/sslQuorum: true");

        assertThat(zooKeeper.listIdentities(tls, newServers, "/ledger/brokers/ids/2"))
                .contains("x509:CN=lab");
        assertOnlyTheTenantsCopyIsDeleted();
    }

    private void assertOnlyTheTenantsCopyIsDeleted() {
        assertThat(zooKeeper.countZnodes(tls, newServers, SecuredZooKeeper.TENANT_PATH))
                .isZero();
        assertThat(zooKeeper.countZnodes(tls, oldServers, SecuredZooKeeper.TENANT_PATH))
                .isEqualTo(SecuredZooKeeper.TENANT_ZNODES);
    }

    private void startEnsemble(String version, Map<String, String> extraSettings) {
        TestLab.stopSource();
        Map<String, String> settings = new TreeMap<>(extraSettings);
        settings.put(ZooKeeperSecuritySettings.SUPER_DIGEST, SecuredZooKeeper.digestOf(SecuredZooKeeper.SUPERUSER));
        ZooKeeperLayout layout = new ZooKeeperLayout(CLUSTER, "old", "127.39.3", 3, settings, version);
        oldServers = layout.endpoints();
        TestLab.lab().defineZooKeeperEnsemble(CLUSTER, layout.orders()).start();
    }

    private KafkaLayout startBrokers(String version, int count, Map<String, String> extraSettings) {
        Map<String, String> settings = new TreeMap<>(ClicksAndViews.SINGLE_BROKER_SETTINGS);
        settings.replaceAll((key, value) -> key.endsWith("replication.factor") ? Integer.toString(count) : value);
        settings.put("zookeeper.set.acl", "true");
        settings.putAll(extraSettings);
        KafkaLayout layout = KafkaLayout.newCluster(CLUSTER.value(), "old", "127.39.1", count)
                .withVersion(version)
                .withSettings(settings)
                .withJmx()
                .onZooKeeper(oldServers.stream().map(Endpoint::toString).collect(Collectors.joining(",")) + "/ledger");
        TestLab.lab().defineKafkaCluster(CLUSTER, layout.orders()).start();
        return layout;
    }

    private static void setOperatorRate(KafkaLayout source) throws Exception {
        try (Admin admin = new LabKafkaClientFactory(source.bootstrapServers()).createAdmin(Duration.ofMinutes(1))) {
            AlterConfigOp setRate = new AlterConfigOp(
                    new ConfigEntry("leader.replication.throttled.rate", OPERATOR_RATE), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(setRate)))
                    .all()
                    .get();
        }
    }

    /** Returns the second run, after checking that the clients lost nothing and that no secret was revealed. */
    private JsonNode moveRollBackAndMove(KafkaLayout source, String metadataKeys, String targetSettings)
            throws IOException {
        String version = source.brokers().version();
        KafkaLayout target = KafkaLayout.newCluster(
                CLUSTER.value(), "new", "127.39.2", source.brokers().count());
        TopicLoader.load(source.bootstrapServers(), new TopicLoadSpec("load", 1, 2, ByteSize.parse("4MiB")));
        KafkaWitness.createTopic(source.bootstrapServers(), 2);
        DIRECTORY.deleteServerData();
        try (TestConvoy convoy = new TestConvoy(DIRECTORY, CLUSTER, secrets);
                KafkaWitness witness = KafkaWitness.start(source.bootstrapServers(), 50)) {
            assertThat(convoy.client()
                            .post("/inventory/discoveries", Map.of("address", "kafka://127.39.1.1:9092"))
                            .toString())
                    .contains(version.substring(0, version.lastIndexOf('.')));
            convoy.importInventory(INVENTORY
                    .formatted(
                            version,
                            oldServers,
                            metadataKeys,
                            describeNodes(source),
                            newServers,
                            targetSettings,
                            describeNodes(target))
                    .getBytes(StandardCharsets.UTF_8));

            RunOperator first = RunOperator.start(convoy, 1);
            first.followTo("move-partitions");
            first.killAndRestartConvoy();
            first.followTo("cutover");
            first.rollBack();
            assertThat(first.followToEnd().path("state").asText()).isEqualTo("ROLLED_BACK");
            assertThat(listNodes())
                    .extracting(node -> node.description().datacenter())
                    .containsOnly("old");

            RunOperator second = RunOperator.start(convoy, 2);
            second.followTo("cutover");
            witness.cutOver(target.bootstrapServers());
            second.followTo("(fork|promote)-zookeeper");
            second.killAndRestartConvoy();
            JsonNode run = second.followToEnd();
            assertThat(run.path("state").asText()).isEqualTo("SUCCEEDED");

            TopicLoader.load(target.bootstrapServers(), new TopicLoadSpec("after", 1, 1, ByteSize.parse("1MiB")));
            WitnessedRecords.assertFlawless(witness);
            assertThat(convoy.isAuditIntact()).isTrue();
            assertThat(convoy.client().get("/clusters/ledger/plans/latest").toString()
                            + run
                            + Files.readString(DIRECTORY.serverLog()))
                    .doesNotContain(
                            PASSWORD,
                            "never-to-be-seen",
                            LabTlsKey.PASSWORD,
                            SecuredZooKeeper.digestOf(SecuredZooKeeper.SUPERUSER));
            return run;
        }
    }

    private static List<String> describeNodes(KafkaLayout layout) {
        return layout.orders().stream()
                .map(order -> "{name: %s, address: %s, rack: %s}"
                        .formatted(
                                order.node(),
                                order.address().orElseThrow(),
                                order.placement().rack()))
                .toList();
    }

    private static List<Endpoint> listServers(String addressPrefix, int port) {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new Endpoint(addressPrefix + number, port))
                .toList();
    }

    private static List<LabNode> listNodes() {
        return TestLab.lab().directory().nodes().stream()
                .filter(node -> node.description().cluster().equals(CLUSTER.value()))
                .toList();
    }

    private static List<String> listEvidence(JsonNode run) {
        return TestConvoy.streamItems(run.path("steps"))
                .flatMap(step -> TestConvoy.streamItems(step.path("evidence")))
                .map(JsonNode::asText)
                .toList();
    }
}
