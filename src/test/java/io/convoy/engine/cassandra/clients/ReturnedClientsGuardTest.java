package io.convoy.engine.cassandra.clients;

import static io.convoy.engine.cassandra.clients.FakeClients.GOCQL_DRIVER;
import static io.convoy.engine.cassandra.clients.FakeClients.JAVA_DRIVER;
import static io.convoy.engine.cassandra.clients.FakeClients.NEW_DATACENTER;
import static io.convoy.engine.cassandra.clients.FakeClients.OLD_DATACENTER;
import static io.convoy.engine.cassandra.clients.FakeClients.objectionNames;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.DeletionGuards;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep.ProveNoClients;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReturnedClientsGuardTest {

    private static final long HOUR = 3_600;

    private final FakeClients cluster = new FakeClients();
    private final ReturnedClientsGuard guard = new ReturnedClientsGuard(cluster);

    @Test
    void itGuardsThePointOfNoReturnAndEveryUserKeyspaceInBothDirections() {
        assertThat(Stream.of(
                                "replicate-shop",
                                "cutover",
                                "point-of-no-return",
                                "shrink-system_auth",
                                "withdraw-billing",
                                "withdraw-shop")
                        .filter(this::applies))
                .containsExactly("point-of-no-return", "withdraw-billing", "withdraw-shop");
        cluster.startRollback();
        assertThat(Stream.of("replicate-shop", "replicate-system_auth", "verify-dc_new")
                        .filter(this::applies))
                .containsExactly("replicate-shop");
    }

    @Test
    void aNodeThatTheProofCouldNotReadIsWatchedInsteadOfAccusingClients() {
        proveWhileTheNodeIsUnread();

        assertThat(check("point-of-no-return", 60)).containsInstanceOf(Outcome.Waiting.class);
        assertThat(check("point-of-no-return", HOUR)).isEmpty();
        cluster.oldNode.countWrite();
        assertThat(objectionNames(check("point-of-no-return", 5).orElseThrow())).hasSize(1);
    }

    @Test
    void allRequestsOfANodeThatHasStartedSinceTheProofCount() {
        proveWhileTheNodeIsUnread();
        cluster.oldNode.startMillis = cluster.contextAfter(30).now().toEpochMilli();

        assertThat(objectionNames(check("point-of-no-return", 60).orElseThrow()))
                .hasSize(1);
    }

    @Test
    void aQuietDatacenterPassesAtOnceAlthoughConvoyHasComparedIt() {
        prove(OLD_DATACENTER);
        cluster.oldNode.countScan();
        cluster.oldNode.countReads(12);

        assertThat(check("point-of-no-return", 60)).isEmpty();
        assertThat(check("withdraw-shop", 1)).isEmpty();
    }

    @Test
    void anIdlePoolThatRefreshesItsMetadataIsNotBlamedForTheComparison() {
        cluster.oldNode.receiveMessages("shop", GOCQL_DRIVER, 3);
        cluster.newNode.receiveMessages("shop", GOCQL_DRIVER, 3);
        prove(OLD_DATACENTER);
        cluster.oldNode.countScan();
        cluster.oldNode.receiveMessages("shop", GOCQL_DRIVER, 20);
        assertThat(check("withdraw-billing", 5)).isEmpty();

        cluster.oldNode.serveReads("shop", GOCQL_DRIVER, 200);
        assertThat(objectionNames(check("withdraw-shop", 5).orElseThrow())).contains("client:shop/gocql");
    }

    @Test
    void anHourlyReadAfterTheComparisonStopsTheWithdrawalUntilItIsAcknowledged() {
        prove(OLD_DATACENTER);
        cluster.oldNode.countScan();
        check("point-of-no-return", 60);
        check("point-of-no-return", 180);
        cluster.oldNode.countReads(1);

        check("point-of-no-return", HOUR);
        Outcome objection = check("withdraw-shop", HOUR).orElseThrow();

        assertThat(StepObjections.listIn(objection)).singleElement().satisfies(requests -> assertThat(requests.detail())
                .contains("shop.orders (1)"));
        cluster.waiveAll(objection);
        assertThat(check("withdraw-shop", 1)).isEmpty();
    }

    @Test
    void aClientThatHasConnectedAgainIsNamed() {
        prove(OLD_DATACENTER);
        cluster.oldNode.receiveMessages("reports", JAVA_DRIVER, 3);

        assertThat(objectionNames(check("withdraw-shop", HOUR).orElseThrow())).containsExactly("client:reports/java");
    }

    @Test
    void withoutAProofItWaitsForTheQuietTimeItself() {
        cluster.oldNode.countReads(500);

        assertThat(check("withdraw-shop", 0)).containsInstanceOf(Outcome.Waiting.class);
        assertThat(check("withdraw-shop", 9)).containsInstanceOf(Outcome.Waiting.class);
        assertThat(check("withdraw-shop", 1)).isEmpty();
    }

    @Test
    void aCompletedWithdrawalPassesTheGuard() {
        prove(OLD_DATACENTER);
        cluster.oldNode.countWrite();
        cluster.replication = TestClusters.perDatacenter(NEW_DATACENTER, 3);

        assertThat(check("withdraw-shop", 5)).isEmpty();
    }

    @Test
    void aDeadNodeIsABlindSpotButAnUnreadableLiveOneStopsTheStep() {
        prove(OLD_DATACENTER);
        cluster.oldNode.failure = Optional.of("no answer");
        assertThat(check("withdraw-shop", 5)).containsInstanceOf(Outcome.Blocked.class);

        cluster.oldNode.isDown = true;
        assertThat(check("withdraw-shop", 5)).isEmpty();
        assertThat(cluster.notes.listMeasurements())
                .flatMap(Measurement::unobserved)
                .anyMatch(line -> line.startsWith("n1 could not be read"));
    }

    @Test
    void aRollbackStopsForAJobThatWasLeftOnTheNewDatacenter() {
        cluster.startRollback();
        prove(NEW_DATACENTER);
        cluster.newNode.countWrite();

        assertThat(check("replicate-shop", HOUR)).containsInstanceOf(Outcome.NeedsOperator.class);
    }

    @Test
    void aRollbackFromTheRebuildDoesNotKeepClientsOnEmptyReplicas() {
        TestChecks.poll(
                new EmptyDatacenterWatcher(cluster), cluster.positionOf("rebuild-dc_new"), cluster.contextAfter(0));
        cluster.newNode.serveReads("shop", GOCQL_DRIVER, 200);
        cluster.startRollback();

        assertThat(check("replicate-shop", 5)).isEmpty();
    }

    @Test
    void aRestoredRunLooksForClientsAlthoughItsRecordEndsAtTheRebuild() {
        TestChecks.poll(
                new EmptyDatacenterWatcher(cluster), cluster.positionOf("rebuild-dc_new"), cluster.contextAfter(0));
        new RestoredRecord(Instant.EPOCH, true).saveTo(cluster.contextAfter(0).notes());
        cluster.newNode.serveReads("shop", GOCQL_DRIVER, 200);
        cluster.startRollback();

        assertThat(check("replicate-shop", 5)).isPresent();
    }

    private void proveWhileTheNodeIsUnread() {
        cluster.oldNode.countWrite();
        cluster.oldNode.failure = Optional.of("refused");
        cluster.oldNode.isDown = true;
        cluster.oldNode.isStopped = true;
        prove(OLD_DATACENTER);
        cluster.oldNode.failure = Optional.empty();
    }

    private void prove(String datacenter) {
        ProveNoClients step = new ProveNoClients(datacenter, Duration.ofSeconds(10), Optional.of(true));
        cluster.poll(new ProveNoClientsHandler(cluster), step, 0);
        assertThat(cluster.poll(new ProveNoClientsHandler(cluster), step, 10)).isInstanceOf(Outcome.Done.class);
    }

    private boolean applies(String step) {
        return TestChecks.applies(DeletionGuard.class, guard, cluster.positionOf(step));
    }

    private Optional<Outcome> check(String step, long afterSeconds) {
        return new DeletionGuards(TestChecks.of(guard))
                .check(cluster.stepOf(step), cluster.positionOf(step), cluster.contextAfter(afterSeconds));
    }
}
