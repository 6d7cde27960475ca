package io.convoy.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.engine.cassandra.model.CassandraVersion;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.lab.cassandraclients.CassandraWitness;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.DataLoadSpec;
import io.convoy.lab.cassandraclients.DataLoader;
import io.convoy.lab.cassandraclients.KeyspaceLayout;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TableDropper;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.nodes.DatacenterLayout;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabCluster;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.software.LabHome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Rolls back and then, with {@code -Pnightly}, completes a move of two real nodes of a Cassandra version before 4.1. Convoy is killed in both
 * runs, while clients write, read and drop tables.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(1800)
abstract class OldCassandraMove {
    private static final ClusterName CLUSTER = new ClusterName("orders");
    private static final String INVENTORY = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: lab
            defaults: {environment: development, provider: lab, region: loopback}
            clusters:
              - name: orders
                kind: cassandra
                version: "VERSION"
                datacenters:
                  - name: dc_old
                    nodes:
                      - {name: dc-old-1, address: 127.1.40.1, rack: r1}
                      - {name: dc-old-2, address: 127.1.40.2, rack: r2}
                access: {contactPoints: ["127.1.40.1:9042", "127.1.40.2:9042"], credentials: "env:ORDERS_CQL"}
                target:
                  strategy: cassandra-add-datacenter
                  settings: {phi_convict_threshold: 12}
                  datacenters:
                    - name: dc_new
                      replaces: dc_old
                      nodes:
                        - {name: dc-new-1, address: 127.1.41.1, rack: r1}
                        - {name: dc-new-2, address: 127.1.41.2, rack: r2}
            """;
    private static final List<String> OLD_NODES = List.of("127.1.40.1", "127.1.40.2");
    private static final List<String> NEW_NODES = List.of("127.1.41.1", "127.1.41.2");

    private final String version;
    private OrdersRig rig;
    private TestConvoy convoy;
    private Set<Long> loadedIds;

    OldCassandraMove(String version) {
        this.version = version;
    }

    @BeforeAll
    void startClusterConvoyAndClients() {
        DemoDirectory directory =
                new DemoDirectory(Path.of("target", "cassandra-" + version).toAbsolutePath());
        TestLab.stopSource();
        directory.deleteServerData();
        Lab lab = Lab.open(LabHome.standard(), directory.labDirectory());
        lab.deleteAllNodes();
        Map<String, String> environment = Map.of(
                "ORDERS_CQL",
                OrdersDemoCluster.operatorSecret(),
                "CONVOY_CASSANDRA_PASSWORD",
                "only-for-this-test",
                // Cassandra 3.11 does not name drivers, so each run would wait 70 s for the slowest to reconnect.
                "CONVOY_CASSANDRA_CLIENTS_RECONNECT_WAIT",
                "5s");
        CompletableFuture<TestConvoy> startup =
                CompletableFuture.supplyAsync(() -> new TestConvoy(directory, CLUSTER, environment));
        startOldNodes(lab);
        convoy = startup.join();
        convoy.importInventory(INVENTORY.replace("VERSION", version).getBytes(UTF_8));
        rig = new OrdersRig(
                lab,
                convoy,
                CassandraDemoWorkload.start(
                        convoy.client(),
                        CLUSTER,
                        LabAccounts.applicationLogin(OLD_NODES, "dc_old"),
                        () -> LabAccounts.applicationLogin(NEW_NODES, "dc_new")));
    }

    private void startOldNodes(Lab lab) {
        lab.directory().setMachineImage(CLUSTER, LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
        LabCluster cluster = lab.defineCassandraCluster(
                CLUSTER,
                DatacenterLayout.firstDatacenter(CLUSTER.value(), "dc_old", "127.1.40", 2)
                        .withVersion(version)
                        .orders());
        cluster.start();
        LabAccounts.createRoles(cluster, "dc_old");
        CqlClientConfig operator = LabAccounts.operatorLogin(OLD_NODES, "dc_old");
        DataLoader.load(
                operator,
                new DataLoadSpec(List.of(KeyspaceLayout.inDatacenter("orders", "dc_old", 2)), ByteSize.parse("16MiB")),
                progress -> {});
        CassandraWitness.createSchema(operator, Map.of("dc_old", 2));
        TableDropper.createSchema(operator, KeyspaceLayout.inDatacenter(TableDropper.KEYSPACE, "dc_old", 2));
        loadedIds = readLoadedIds(operator);
    }

    @AfterAll
    void endEverything() {
        rig.close();
    }

    @Test
    @Order(1)
    void convoyIsKilledInTheRebuildAndTheMoveIsRolledBack() {
        JsonNode before = rig.awaitUnblockedPlan();
        assertThat(before.at("/plan/findings").toString())
                .contains("keeps no record of ended streams", "does not list its pending hints");
        assertThat(before.at("/plan/findings").toString().contains("limit of compactions, which is 16MiB"))
                .isEqualTo(version.startsWith("3."));
        convoy.approvePlan(before);
        TestJmx.throttleStreamsInMegabits(OLD_NODES, 4);
        convoy.startWave("pilot");
        String run = convoy.awaitRunId(1);

        convoy.awaitStep(run, "rebuild-datacenter", KilledConvoyIT::streams);
        convoy.kill();
        TestJmx.throttleStreamsInMegabits(OLD_NODES, 0);
        convoy.restart();
        convoy.awaitBegun(run, "verify-datacenter");

        convoy.client().post("/runs/" + run + "/pause", Map.of());
        convoy.awaitEnd(run);
        assertThat(readLoadedIds(LabAccounts.operatorLogin(NEW_NODES, "dc_new")))
                .isNotEmpty()
                .isEqualTo(loadedIds);
        PermitScenarios permits = new PermitScenarios(rig);
        String permit = permits.takePermit();
        convoy.rollBackBeforeCutover(run);
        convoy.awaitStep(run, "leave-datacenter", step -> step.at("/progress/detail")
                .asText()
                .contains("a slow job"));
        permits.assertRefused(permit, "is removing a datacenter");
        convoy.client().delete(permit);
        JsonNode end = convoy.awaitEnd(run);

        assertThat(end.path("state").asText()).isEqualTo("ROLLED_BACK");
        assertThat(KilledConvoyIT.eachStepWasDoneAtMostOnce(end)).isTrue();
        assertThat(SourceFacts.findChangedFacts(before, rig.awaitUnblockedPlan()))
                .isEmpty();
    }

    @Test
    @Order(2)
    @Tag("nightly")
    void theSecondRunMovesEveryRowAlthoughConvoyIsKilledInADecommission() {
        int earlierRuns = convoy.client().get("/runs").path("items").size();
        convoy.approvePlan(rig.awaitUnblockedPlan());
        convoy.startWave("again");
        String run = convoy.awaitRunId(earlierRuns + 1);

        convoy.awaitBegun(run, "gate");
        assertThat(convoy.client().get("/runs/" + run).toString())
                .containsPattern("rows of orders was read[^\"]*None differed");
        SeedEditor.addNewSeeds(rig.lab().directory(), OrdersDemoCluster.CLUSTER.value());
        convoy.cutOver(run, rig.clients());
        if (!CassandraVersion.parse(version).has(NodeFeature.SEED_LIST)) {
            convoy.confirmCurrentStep(
                    run, convoy.awaitStep(run, "decommission-node", step -> step.at("/progress/request")
                            .isObject()));
        }
        convoy.awaitStep(
                run,
                "decommission-node",
                step -> !step.path("progress").isNull()
                        && !step.at("/progress/request").isObject());
        convoy.kill();
        convoy.restart();
        JsonNode end = convoy.awaitEnd(run);

        assertThat(end.path("state").asText()).isEqualTo("SUCCEEDED");
        assertThat(KilledConvoyIT.eachStepWasDoneAtMostOnce(end)).isTrue();
        assertThat(readLoadedIds(LabAccounts.operatorLogin(NEW_NODES, "dc_new")))
                .isEqualTo(loadedIds);
        rig.assertNoDataLossOrFailedDrops(NEW_NODES);
        assertThat(end.toString())
                .contains("no critical difference", "keeps no record of ended streams", "does not list its hints");
        assertThat(convoy.isAuditIntact()).isTrue();
        await().atMost(Duration.ofMinutes(3)).until(convoy::areSchemaChangesAllowed);
    }

    private static Set<Long> readLoadedIds(CqlClientConfig operator) {
        Set<Long> ids = new HashSet<>();
        try (CqlSession session = TestCql.openSession(operator)) {
            session.execute(SimpleStatement.newInstance("SELECT id FROM orders.data")
                            .setPageSize(200)
                            .setConsistencyLevel(DefaultConsistencyLevel.LOCAL_QUORUM))
                    .forEach(row -> ids.add(row.getLong(0)));
        }
        return ids;
    }
}
