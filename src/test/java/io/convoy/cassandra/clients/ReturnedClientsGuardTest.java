package io.convoy.cassandra.clients;

import static io.convoy.cassandra.clients.FakeClients.GOCQL;
import static io.convoy.cassandra.clients.FakeClients.JAVA;
import static io.convoy.cassandra.clients.FakeClients.NEW;
import static io.convoy.cassandra.clients.FakeClients.OLD;
import static io.convoy.cassandra.clients.FakeClients.objectionNames;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cassandra.model.TestClusters;
import io.convoy.execution.guard.DeletionGuards;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.Measurement;
import io.convoy.execution.run.Outcome;
import io.convoy.plan.model.CassandraStep.ProveNoClients;
import java.time.Duration;
import java.util.List;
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
        cluster.turnBack();
        assertThat(Stream.of("replicate-shop", "replicate-system_auth", "verify-dc_new")
                        .filter(this::applies))
                .containsExactly("replicate-shop");
    }

    @Test
    void aQuietDatacenterPassesAtOnceAlthoughConvoyHasComparedIt() {
        prove(OLD);
        cluster.oldNode.scan();
        cluster.oldNode.read(12);

        assertThat(check("point-of-no-return", 60)).isEmpty();
        assertThat(check("withdraw-shop", 1)).isEmpty();
    }

    @Test
    void anIdlePoolThatRefreshesItsMetadataIsNotBlamedForTheComparison() {
        cluster.oldNode.receive("shop", GOCQL, 3);
        cluster.newNode.receive("shop", GOCQL, 3);
        prove(OLD);
        cluster.oldNode.scan();
        cluster.oldNode.receive("shop", GOCQL, 20);
        assertThat(check("withdraw-billing", 5)).isEmpty();

        cluster.oldNode.serveReads("shop", GOCQL, 200);
        assertThat(objectionNames(check("withdraw-shop", 5).orElseThrow())).contains("client:shop/gocql");
    }

    @Test
    void anHourlyReadAfterTheComparisonStopsTheWithdrawalUntilItIsAcknowledged() {
        prove(OLD);
        cluster.oldNode.scan();
        check("point-of-no-return", 60);
        check("point-of-no-return", 180);
        cluster.oldNode.read(1);

        check("point-of-no-return", HOUR);
        Outcome objection = check("withdraw-shop", HOUR).orElseThrow();

        assertThat(StepObjections.listIn(objection)).singleElement().satisfies(requests -> assertThat(requests.detail())
                .contains("shop.orders (1)"));
        cluster.waive(objection);
        assertThat(check("withdraw-shop", 1)).isEmpty();
    }

    @Test
    void aClientThatHasConnectedAgainIsNamed() {
        prove(OLD);
        cluster.oldNode.receive("reports", JAVA, 3);

        assertThat(objectionNames(check("withdraw-shop", HOUR).orElseThrow())).containsExactly("client:reports/java");
    }

    @Test
    void withoutAProofItWaitsForTheQuietTimeItself() {
        cluster.oldNode.read(500);

        assertThat(check("withdraw-shop", 0)).containsInstanceOf(Outcome.Waiting.class);
        assertThat(check("withdraw-shop", 9)).containsInstanceOf(Outcome.Waiting.class);
        assertThat(check("withdraw-shop", 1)).isEmpty();
    }

    @Test
    void aWithdrawalThatHasHappenedIsLetThrough() {
        prove(OLD);
        cluster.oldNode.write();
        cluster.replication = TestClusters.perDatacenter(NEW, 3);

        assertThat(check("withdraw-shop", 5)).isEmpty();
    }

    @Test
    void aDeadNodeIsABlindSpotButAnUnreadableLiveOneStopsTheStep() {
        prove(OLD);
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
        cluster.turnBack();
        prove(NEW);
        cluster.newNode.write();

        assertThat(check("replicate-shop", HOUR)).containsInstanceOf(Outcome.NeedsOperator.class);
    }

    @Test
    void aRollbackFromTheRebuildDoesNotKeepClientsOnEmptyReplicas() {
        new EmptyDatacenterWatcher(cluster).watch(cluster.at("rebuild-dc_new"), cluster.after(0));
        cluster.newNode.serveReads("shop", GOCQL, 200);
        cluster.turnBack();

        assertThat(check("replicate-shop", 5)).isEmpty();
    }

    private void prove(String datacenter) {
        ProveNoClients step = new ProveNoClients(datacenter, Duration.ofSeconds(10), Optional.of(true));
        cluster.poll(new ProveNoClientsHandler(cluster), step, 0);
        assertThat(cluster.poll(new ProveNoClientsHandler(cluster), step, 10)).isInstanceOf(Outcome.Done.class);
    }

    private boolean applies(String step) {
        return guard.findRisk(cluster.step(step), cluster.at(step)).isPresent();
    }

    private Optional<Outcome> check(String step, long afterSeconds) {
        return new DeletionGuards(List.of(guard))
                .check(cluster.step(step), cluster.at(step), cluster.after(afterSeconds));
    }
}
