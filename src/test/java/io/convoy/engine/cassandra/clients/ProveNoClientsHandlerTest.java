package io.convoy.engine.cassandra.clients;

import static io.convoy.engine.cassandra.clients.FakeClients.GOCQL_DRIVER;
import static io.convoy.engine.cassandra.clients.FakeClients.JAVA_DRIVER;
import static io.convoy.engine.cassandra.clients.FakeClients.OLD_DATACENTER;
import static io.convoy.engine.cassandra.clients.FakeClients.objectionNames;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep.ProveNoClients;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProveNoClientsHandlerTest {

    private static final ProveNoClients MOVED =
            new ProveNoClients(OLD_DATACENTER, Duration.ofMinutes(10), Optional.of(true));
    private static final ProveNoClients STANDSTILL = new ProveNoClients(OLD_DATACENTER, Duration.ofSeconds(10));

    private final FakeClients cluster = new FakeClients();
    private final ProveNoClientsHandler handler = new ProveNoClientsHandler(cluster);

    @Test
    void theWholeQuietTimeMustPassAndToolsDoNotCount() {
        cluster.oldNode.countReads(500);
        cluster.oldNode.receiveMessages("reaper", JAVA_DRIVER, 900);

        assertThat(poll(0)).isInstanceOf(Outcome.Waiting.class);
        assertThat(poll(599)).isInstanceOf(Outcome.Waiting.class);
        assertThat(poll(1)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void anIdlePoolOfAClientThatHasMovedPassesAndIsNamedInTheEvidence() {
        connectToBoth(GOCQL_DRIVER);
        poll(0);
        cluster.oldNode.receiveMessages("shop", GOCQL_DRIVER, 120);

        assertThat(poll(600)).isInstanceOfSatisfying(Outcome.Done.class, done -> assertThat(done.evidence())
                .anyMatch(line -> line.contains("shop/gocql") && line.contains("HostFilter")));
    }

    @Test
    void aClientThatWorksInBothDatacentersIsNamed() {
        connectToBoth(GOCQL_DRIVER);
        poll(0);
        cluster.oldNode.serveReads("shop", GOCQL_DRIVER, 300);

        assertThat(StepObjections.listIn(poll(60))).singleElement().satisfies(client -> {
            assertThat(client.name()).isEqualTo("client:shop/gocql");
            assertThat(client.detail()).contains("Sends requests", "HostFilter", "10.0.0.7");
        });
    }

    @Test
    void anyOtherIdleClientMayBeAForgottenJob() {
        connectToBoth(JAVA_DRIVER);
        cluster.oldNode.receiveMessages("reports", GOCQL_DRIVER, 3);

        assertThat(objectionNames(poll(0))).containsExactly("client:reports/gocql", "client:shop/java");
    }

    @Test
    void aStandstillAllowsNoIdlePool() {
        connectToBoth(GOCQL_DRIVER);

        assertThat(objectionNames(cluster.poll(handler, STANDSTILL, 0))).containsExactly("client:shop/gocql");
    }

    @Test
    void aWaivedClientExplainsItsOwnRequestsOnly() {
        cluster.oldNode.serveReads("shop", JAVA_DRIVER, 50);
        cluster.waiveAll(poll(0));
        cluster.oldNode.serveReads("shop", JAVA_DRIVER, 50);
        assertThat(poll(60)).isInstanceOf(Outcome.Waiting.class);

        cluster.oldNode.serveReads("shop", JAVA_DRIVER, 50);
        cluster.oldNode.countReads(1_000);
        assertThat(poll(600)).isInstanceOf(Outcome.NeedsOperator.class);

        cluster.oldNode.serveReads("shop", JAVA_DRIVER, 50);
        assertThat(poll(600)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aJobThatCameAndWentRestartsTheQuietTimeAndCallsTheOperator() {
        poll(0);
        cluster.oldNode.countWrite();

        assertThat(poll(590)).isInstanceOfSatisfying(Outcome.NeedsOperator.class, needs -> assertThat(
                        needs.request().instructions())
                .anyMatch(line -> line.contains("shop.orders (1)")));
        assertThat(poll(599)).isInstanceOf(Outcome.NeedsOperator.class);
        assertThat(poll(1)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void theLastRequestsOfAClientThatHasLeftCallNoOperator() {
        cluster.oldNode.serveReads("shop", JAVA_DRIVER, 50);
        poll(0);
        cluster.oldNode.countReads(5);
        cluster.oldNode.clients.clear();

        assertThat(poll(5)).isInstanceOf(Outcome.Waiting.class);
    }

    @Test
    void transactionsOfPaxosV2CountAlthoughNoTableShowsThem() {
        poll(0);
        cluster.oldNode.conditionalWrites = 2;
        cluster.oldNode.prepares.put("shop", 2L);

        assertThat(poll(600)).isInstanceOf(Outcome.NeedsOperator.class);
    }

    @Test
    void aRestartVoidsTheQuietTimeButADroppedTableDoesNot() {
        cluster.oldNode.countReads(70);
        poll(0);
        cluster.oldNode.startMillis++;
        cluster.oldNode.reads.replaceAll((table, count) -> 0L);
        assertThat(poll(600)).isInstanceOf(Outcome.Waiting.class);

        cluster.oldNode.reads.clear();
        assertThat(poll(600)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aRestartBetweenTwoCloseSamplesOnlyProlongsTheQuietTime() {
        poll(0);
        poll(500);
        cluster.oldNode.startMillis++;
        poll(6);

        assertThat(poll(99)).isInstanceOf(Outcome.Waiting.class);
        assertThat(poll(1)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aNodeThatCannotBeReadProvesNothingUnlessItsPortIsClosed() {
        cluster.oldNode.isDown = true;
        cluster.oldNode.failure = Optional.of("no answer");
        assertThat(poll(0)).isInstanceOf(Outcome.Blocked.class);

        cluster.oldNode.isStopped = true;
        assertThat(poll(0)).isInstanceOf(Outcome.Waiting.class);
    }

    @Test
    void theMemoryOfAnEarlierReleaseStartsTheProofAgain() {
        cluster.memory =
                Optional.of("{\"taken\": \"2026-11-19T12:00:00Z\", \"requests\": {\"n1\": {\"shop.orders\": 7}}}");

        assertThat(poll(0)).isInstanceOf(Outcome.Waiting.class);
    }

    private void connectToBoth(String driver) {
        cluster.oldNode.receiveMessages("shop", driver, 3);
        cluster.newNode.receiveMessages("shop", driver, 3);
    }

    private Outcome poll(long afterSeconds) {
        return cluster.poll(handler, MOVED, afterSeconds);
    }
}
