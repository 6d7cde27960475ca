package io.convoy.engine.kafka.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.common.base.ClusterName;
import io.convoy.engine.kafka.connection.KafkaAccessException;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.NodeRoute;
import io.convoy.lab.cassandraclients.LabTlsKey;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.nodes.ZooKeeperLayout;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.KafkaStep.CleanMetadata;
import io.convoy.migration.plan.model.KafkaStep.JoinObservers;
import io.convoy.migration.provision.NodeOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real ZooKeeper servers without brokers are joined, forked and cleaned while ACLs protect another tenant's znodes. */
@Timeout(300)
@Tag("kafka")
@Tag("release")
class SecuredEnsembleIT {

    private static final ClusterName CLUSTER = new ClusterName("secured");
    private static final String SUPER_DIGEST = SecuredZooKeeper.digestOf(SecuredZooKeeper.SUPERUSER);
    private static final KafkaLayout OLD_BROKERS = KafkaLayout.newCluster(CLUSTER.value(), "old", "127.38.1", 1);
    private static final KafkaLayout NEW_BROKERS = KafkaLayout.newCluster(CLUSTER.value(), "new", "127.38.2", 1);

    private final SecuredZooKeeper zooKeeper;
    private final Map<String, String> targetSettings = new TreeMap<>();
    private Optional<NodeRoute.Tls> tls = Optional.empty();
    private List<Endpoint> oldServers = List.of();
    private List<Endpoint> newServers = List.of();

    SecuredEnsembleIT(@TempDir Path directory) {
        zooKeeper = new SecuredZooKeeper(directory);
    }

    @AfterEach
    void deleteServers() {
        TestLab.lab().directory().nodes().stream()
                .filter(node -> node.description().cluster().equals(CLUSTER.value()))
                .forEach(LabNode::retire);
    }

    @Test
    void anEnsembleThatServesOnlyTlsIsForkedAndCleaned() throws Exception {
        ZooKeeperLayout layout = layoutOf(1, zooKeeper.tlsServerSettings());
        newServers = List.of(new Endpoint("127.38.4.1", 2281));
        zooKeeper.generateKey(List.of(layout.endpoints().get(0), newServers.get(0)));
        tls = Optional.of(new NodeRoute.Tls(Optional.empty(), Optional.empty(), true));
        String password = "${" + zooKeeper.writeSecret("store-password", LabTlsKey.PASSWORD) + "}";
        targetSettings.put("zoo.cfg/sslQuorum", "true");
        targetSettings.putAll(zooKeeper.storeSettings("zoo.cfg/ssl.", password));
        targetSettings.putAll(zooKeeper.storeSettings("zoo.cfg/ssl.quorum.", password));
        startOldServers(layout);

        assertThatThrownBy(() -> readMigration(Optional.empty()))
                .as("without the trust store")
                .isInstanceOf(KafkaAccessException.class)
                .hasMessageContaining("TLS with ZooKeeper at 127.38.3.1:2281 fails");

        tls = Optional.of(zooKeeper.clientTls());
        zooKeeper.createTenant(tls, oldServers);
        assertThat(readMigration(Optional.empty()).acls().refusal())
                .hasValue("metadata.credentials names no superuser");
        assertThat(readMigration(Optional.of("super:wrong")).acls().refusal().orElseThrow())
                .contains("is not the superuser")
                .doesNotContain("super:wrong");

        assertThat(joinObservers(startObservers(SecuredZooKeeper.digestOf("super:another"))))
                .isInstanceOfSatisfying(Outcome.Blocked.class, blocked -> assertThat(blocked.reason())
                        .contains("127.38.4.1:2281", "superDigest"));

        listNewNodes().forEach(LabNode::kill);
        assertThat(joinForkAndClean()).anyMatch(line -> line.contains("consists of its own servers only"));
    }

    @Test
    @Tag("nightly")
    void anEnsembleOfZooKeeper34IsForkedAndCleaned() {
        newServers = List.of(new Endpoint("127.38.4.1", 2181), new Endpoint("127.38.4.2", 2181));
        startOldServers(layoutOf(2, Map.of()).withVersion("3.4.14"));
        zooKeeper.createTenant(tls, oldServers);

        ZooKeeperMigration migration = readMigration(Optional.of(SecuredZooKeeper.SUPERUSER));
        assertThat(migration.version()).isEqualTo("3.4.14");
        assertThat(migration.ensemble().config().voters()).containsExactly(1, 2);
        assertThat(migration.ensemble().activeVoters()).hasValue(2);

        assertThat(joinForkAndClean()).anyMatch(line -> line.contains("which ZooKeeper 3.4 does not report"));
    }

    private static ZooKeeperLayout layoutOf(int servers, Map<String, String> extraSettings) {
        Map<String, String> settings = new TreeMap<>(extraSettings);
        settings.put(ZooKeeperSecuritySettings.SUPER_DIGEST, SUPER_DIGEST);
        return new ZooKeeperLayout(CLUSTER, "old", "127.38.3", servers, settings);
    }

    private void startOldServers(ZooKeeperLayout layout) {
        oldServers = layout.endpoints();
        TestLab.lab().defineZooKeeperEnsemble(CLUSTER, layout.orders()).start();
    }

    /** Returns the evidence of the cleaning, after checking that it deleted only the copy of the tenant's znodes. */
    private List<String> joinForkAndClean() {
        ZooKeeperMigration migration = startObservers(SUPER_DIGEST);
        assertThat(joinObservers(migration)).isInstanceOf(Outcome.Done.class);
        CleanMetadata clean = new CleanMetadata(migration.newServers(), migration.sourceNames(), migration.chroot());
        try (KafkaRig rig = createRig(Optional.of(SecuredZooKeeper.SUPERUSER))) {
            assertThat(rig.pollUntil(new CleanMetadataHandler(), clean, outcome -> true))
                    .as("before the fork")
                    .isInstanceOf(Outcome.Failed.class);

            listNewNodes().forEach(LabNode::stop);
            startNewServers(migration, migration.separateEnsembleSettings());
            await().atMost(Duration.ofMinutes(1))
                    .until(
                            () -> SeparationProbe.readEnsembleState(
                                            ZooKeeperAccess.of(rig.cluster()).commands(),
                                            migration.newServers(),
                                            List.of())
                                    .findProblems(),
                            List::isEmpty);
            assertThat(ExternalZnodes.findOriginals(rig.cluster(), clean))
                    .isEqualTo(Map.of(SecuredZooKeeper.TENANT_PATH, true));
            List<String> evidence = rig.completeStep(new CleanMetadataHandler(), clean);

            assertThat(zooKeeper.countZnodes(tls, newServers, SecuredZooKeeper.TENANT_PATH))
                    .isZero();
            assertThat(zooKeeper.countZnodes(tls, oldServers, SecuredZooKeeper.TENANT_PATH))
                    .isEqualTo(SecuredZooKeeper.TENANT_ZNODES);
            return evidence;
        }
    }

    private ZooKeeperMigration startObservers(String superDigest) {
        targetSettings.put(
                "zoo.cfg/" + ZooKeeperSecuritySettings.SUPER_DIGEST,
                "${" + zooKeeper.writeSecret("digest", superDigest) + "}");
        ZooKeeperMigration migration = readMigration(Optional.of(SecuredZooKeeper.SUPERUSER));
        assertThat(migration.acls().protectedPaths()).containsExactly(SecuredZooKeeper.TENANT_PATH);
        assertThat(migration.acls().refusal()).isEmpty();
        startNewServers(migration, migration.observerSettings());
        return migration;
    }

    private void startNewServers(ZooKeeperMigration migration, Map<String, String> settings) {
        ProvisionNodes step = new ProvisionNodes(
                "new", ZooKeeperMigration.SOFTWARE, migration.version(), migration.toPlannedNodes("new"), settings);
        try (KafkaRig rig = createRig(Optional.empty())) {
            TestLab.lab()
                    .defineZooKeeperEnsemble(
                            CLUSTER,
                            step.nodes().stream()
                                    .map(node -> NodeOrder.of(rig.cluster(), step, node))
                                    .toList())
                    .start();
        }
    }

    private Outcome joinObservers(ZooKeeperMigration migration) {
        try (KafkaRig rig = createRig(Optional.of(SecuredZooKeeper.SUPERUSER))) {

            JoinObservers step = new JoinObservers(
                    "new", migration.newServers(), migration.sourceNames(), Optional.of(migration.observerSettings()));
            return rig.pollUntil(new JoinObserversHandler(), step, outcome -> !(outcome instanceof Outcome.Waiting));
        }
    }

    private List<LabNode> listNewNodes() {
        return TestLab.lab().directory().nodes().stream()
                .filter(node -> node.address().startsWith("127.38.4."))
                .toList();
    }

    private ZooKeeperMigration readMigration(Optional<String> login) {
        try (KafkaRig rig = createRig(login)) {
            return EnsembleReader.readMigration(rig.cluster()).orElseThrow();
        }
    }

    private KafkaRig createRig(Optional<String> login) {
        KafkaMetadata metadata = new KafkaMetadata(
                KafkaMetadata.Mode.ZOOKEEPER,
                oldServers,
                Optional.of("/secured"),
                List.of(),
                login.map(secret -> zooKeeper.writeSecret("login", secret)),
                tls);
        return new KafkaRig(OLD_BROKERS, NEW_BROKERS, SharedClusterPlanBuilder.STRATEGY, metadata, newServers)
                .withTargetSettings(targetSettings);
    }
}
