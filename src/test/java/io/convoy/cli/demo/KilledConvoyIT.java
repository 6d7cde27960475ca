package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiErrorException;
import io.convoy.common.base.ByteSize;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.cassandraclients.TestJmx;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * A real cluster's whole story under a whole Convoy that is killed again and again: a plan that becomes stale and, with
 * {@code -Pnightly}, a rollback and a second migration to the end, while clients write, read and drop tables.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
@Tag("cassandra")
class KilledConvoyIT {

    private static OrdersRig rig;
    private static TestConvoy convoy;
    private static PermitScenarios permits;

    /** Only the nightly tier moves the cluster for good. */
    private static boolean hasMoved;

    @BeforeAll
    static void startClusterConvoyAndClients() throws Exception {
        rig = OrdersRig.start("killed-convoy", ByteSize.parse("40MiB"));
        convoy = rig.convoy();
        permits = new PermitScenarios(rig);
    }

    @AfterAll
    static void endEverything() {
        rig.close();
    }

    @Test
    @Order(0)
    void anOperatorsFreezeStopsDropsAndIsNotCopiedToNewNodes() {
        permits.freeze();
        try {
            assertThat(allowedToDrop()).isFalse();
            assertThat(rig.awaitUnblockedPlan().toString())
                    .contains("auto_bootstrap")
                    .doesNotContain("drop_truncate_table_enabled", "alter_table_enabled", "drop_keyspace_enabled");
        } finally {
            permits.unfreeze();
        }
        assertThat(allowedToDrop()).isTrue();
    }

    @Test
    @Order(1)
    void aPlanThatANewKeyspaceMadeStaleIsNotCarriedOut() {
        JsonNode plan = rig.awaitUnblockedPlan();
        convoy.approvePlan(plan);
        execute("CREATE KEYSPACE sudden WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': 3}");

        convoy.startWave("pilot");

        await().atMost(Duration.ofMinutes(3)).until(convoy::readExplanation, reason -> reason.contains("sudden"));
        assertThat(convoy.client().get("/runs").path("items")).isEmpty();
        assertThatThrownBy(() -> convoy.approvePlan(plan))
                .isInstanceOf(ApiErrorException.class)
                .hasMessageContaining("sudden");
        convoy.client().post("/waves/pilot/pause", Map.of());
        execute("DROP KEYSPACE sudden");
    }

    @Test
    @Order(2)
    @Tag("nightly")
    void convoyIsKilledInARebuildAndTheMigrationIsRolledBack() {
        JsonNode before = rig.awaitUnblockedPlan();
        convoy.approvePlan(before);
        TestJmx.throttleStreams(OrdersDemoCluster.oldAddresses(), 1);
        convoy.startWave("pilot");
        String run = convoy.awaitRunId(1);
        convoy.awaitStep(run, "rebuild-datacenter", KilledConvoyIT::streams);

        convoy.kill();
        assertThat(allowedToDrop()).as("the frozen cluster, without Convoy").isFalse();
        convoy.restart();
        permits.freeze();
        TestJmx.throttleStreams(OrdersDemoCluster.oldAddresses(), 0);
        convoy.awaitBegun(run, "verify-datacenter");
        convoy.client().post("/runs/" + run + "/pause", Map.of());
        convoy.awaitEnd(run);

        rig.assertNewDatacenterHasEveryRow();
        assertThat(allowedToDrop())
                .as("the operator's freeze outlasts the run's")
                .isFalse();
        permits.unfreeze();
        String permit = permits.takePermit();
        convoy.rollBackBeforeCutover(run);

        convoy.awaitStep(run, "leave-datacenter", step -> step.at("/progress/detail")
                .asText()
                .contains("a slow job"));
        permits.assertRefused(permit, "is removing a datacenter");
        assertThat(allowedToDrop())
                .as("the holder of a permit, while the rollback waits")
                .isTrue();
        assertThat(TestConvoy.streamItems(convoy.readStatus().path("nodes"))
                        .map(node -> node.path("lifecycle").asText()))
                .hasSize(6)
                .containsOnly("RUNNING");
        convoy.client().delete(permit);

        JsonNode end = convoy.awaitEnd(run);
        assertThat(end.path("state").asText()).isEqualTo("ROLLED_BACK");
        assertThat(SourceFacts.findChangedFacts(before, rig.awaitUnblockedPlan()))
                .isEmpty();
        await().atMost(Duration.ofMinutes(3)).until(convoy::areSchemaChangesAllowed);
        assertThat(allowedToDrop()).isTrue();
        assertThat(eachStepWasDoneAtMostOnce(end)).isTrue();
    }

    @Test
    @Order(3)
    @Tag("nightly")
    void theSecondMigrationSurvivesCrashesInAnAlterAndInADecommission() {
        convoy.approvePlan(rig.awaitUnblockedPlan());
        convoy.startWave("again");
        String run = convoy.awaitRunId(2);
        convoy.awaitStep(run, "set-replication", step -> true);
        convoy.kill();
        convoy.restart();

        convoy.awaitBegun(run, "gate");
        SeedEditor.addNewSeeds(rig.lab().directory(), OrdersDemoCluster.CLUSTER.value());
        convoy.cutOver(run, rig.clients());
        hasMoved = true;
        convoy.awaitStep(
                run, "decommission-node", step -> !step.path("progress").isNull());
        convoy.kill();
        convoy.restart();

        JsonNode end = convoy.awaitEnd(run);
        assertThat(end.path("state").asText()).isEqualTo("SUCCEEDED");
        assertThat(eachStepWasDoneAtMostOnce(end)).isTrue();
        assertThat(convoy.isAuditIntact()).isTrue();
        await().atMost(Duration.ofMinutes(3)).until(convoy::areSchemaChangesAllowed);
    }

    @Test
    @Order(4)
    void noDataWasLostAndNoRequestWasRefused() {
        await().atMost(Duration.ofMinutes(5))
                .until(() -> rig.clients().dropReport().done() > 0);
        rig.assertNoDataLossOrFailedDrops(presentNodes());
    }

    @Test
    @Order(5)
    void aNodeWhoseStreamsCannotBeReadRefusesPermitsAndRenewals() {
        permits.aNodeWhoseStreamsCannotBeReadRefusesPermits(presentNodes().get(2));
    }

    @Test
    @Order(6)
    void aBootstrapThatConvoyDidNotStartRefusesPermitsAndRenewals() {
        permits.aBootstrapThatConvoyDidNotStartRefusesPermits(
                presentNodes(), hasMoved ? OrdersDemoCluster.TARGET_DATACENTER : OrdersDemoCluster.SOURCE_DATACENTER);
    }

    private static List<String> presentNodes() {
        return hasMoved ? OrdersDemoCluster.newAddresses() : OrdersDemoCluster.oldAddresses();
    }

    static boolean streams(JsonNode step) {
        return TestConvoy.streamItems(step.at("/progress/parts"))
                .anyMatch(part -> part.path("detail").asText().contains("streams"));
    }

    static boolean eachStepWasDoneAtMostOnce(JsonNode run) {
        return TestConvoy.streamItems(run.path("steps"))
                .allMatch(step -> doneAtMostOnce(step, "FORWARD") && doneAtMostOnce(step, "BACK"));
    }

    private static boolean doneAtMostOnce(JsonNode step, String direction) {
        return TestConvoy.streamItems(step.path("attempts"))
                        .filter(attempt -> attempt.path("direction").asText().equals(direction))
                        .filter(attempt -> attempt.path("result").asText().equals("DONE"))
                        .count()
                <= 1;
    }

    /** Asks the cluster, not Convoy: whether an application may drop a table. */
    private static boolean allowedToDrop() {
        String table = "scratch.asked_" + System.nanoTime();
        try (CqlSession session = TestCql.openSession(OrdersDemoCluster.sourceClientConfig())) {
            session.execute("CREATE TABLE " + table + " (id int PRIMARY KEY)");
            session.execute("DROP TABLE " + table);
            return true;
        } catch (com.datastax.oss.driver.api.core.servererrors.InvalidQueryException e) {
            assertThat(e).hasMessageContaining("not allowed");
            return false;
        }
    }

    private static void execute(String statement) {
        try (CqlSession session = TestCql.openSession(
                LabAccounts.operatorLogin(OrdersDemoCluster.oldAddresses(), OrdersDemoCluster.SOURCE_DATACENTER))) {
            session.execute(statement);
        }
    }
}
