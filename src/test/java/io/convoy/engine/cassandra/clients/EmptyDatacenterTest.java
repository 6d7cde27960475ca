package io.convoy.engine.cassandra.clients;

import static io.convoy.engine.cassandra.clients.FakeClients.GOCQL_DRIVER;
import static io.convoy.engine.cassandra.clients.FakeClients.JAVA_DRIVER;
import static io.convoy.engine.cassandra.clients.FakeClients.NEW_DATACENTER;
import static io.convoy.engine.cassandra.clients.FakeClients.objectionNames;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.DurationText;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.Checks;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.guard.RunWatchers;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.CheckEmptyDatacenter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EmptyDatacenterTest {

    private static final Outcome REBUILDING =
            new Outcome.Waiting(Progress.of("half is copied", 0.5, List.of()), Duration.ofSeconds(2));

    private final FakeClients cluster = new FakeClients();
    private final CheckEmptyDatacenterHandler handler =
            new CheckEmptyDatacenterHandler(cluster, Duration.ofSeconds(70));
    private final Checks watchers = TestChecks.of(new EmptyDatacenterWatcher(cluster));

    @Test
    void driversWithALocalDatacenterCauseNoWait() {
        cluster.oldNode.serveReads("shop", JAVA_DRIVER, 500);
        cluster.newNode.receiveMessages("reaper", JAVA_DRIVER, 500);

        assertThat(check(0)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void gocqlIsGivenTimeToTryTheNewNodesAgain() {
        cluster.oldNode.serveReads("shop", GOCQL_DRIVER, 500);

        assertThat(check(0)).isInstanceOf(Outcome.Waiting.class);
        cluster.newNode.receiveMessages("shop", GOCQL_DRIVER, 4);
        assertThat(check(69)).isInstanceOf(Outcome.Waiting.class);
        assertThat(check(1)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aClientOnTheEmptyNodesStopsTheRunUntilItIsCorrected() {
        cluster.newNode.serveReads("shop", GOCQL_DRIVER, 40);
        assertThat(objectionNames(check(0))).containsExactly("client:shop/gocql");

        cluster.newNode.countReads(3);
        cluster.newNode.clients.clear();
        assertThat(check(5)).isInstanceOf(Outcome.Waiting.class);
        assertThat(check(10)).isInstanceOf(Outcome.Done.class);
        assertThat(measuredRows()).contains(List.of("shop.orders", "", "43 requests"));
    }

    @Test
    void aClientsFirstAndSlowestRequestsNeedNoAcknowledgementOnceItIsIdentified() {
        cluster.newNode.serveReads("shop", GOCQL_DRIVER, 2);
        assertThat(check(0)).isInstanceOf(Outcome.NeedsOperator.class);
        cluster.newNode.serveReads("shop", GOCQL_DRIVER, 40);
        assertThat(objectionNames(check(5))).containsExactly("client:shop/gocql");
        cluster.newNode.serveReads("shop", GOCQL_DRIVER, 1);
        assertThat(objectionNames(check(5))).containsExactly("client:shop/gocql");

        cluster.newNode.clients.clear();
        assertThat(check(10)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aJobThatHasGoneMustBeAcknowledgedAndCountsAgainAfterwards() {
        cluster.newNode.countReads(1);
        check(0);
        Outcome first = check(600);
        assertThat(objectionNames(first)).singleElement().asString().startsWith("client:requests@dc_new/");

        cluster.waiveAll(first);
        cluster.newNode.countReads(1);
        Outcome second = check(5);
        assertThat(objectionNames(second)).hasSize(1).doesNotContainAnyElementsOf(objectionNames(first));

        cluster.waiveAll(second);
        assertThat(check(10)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void anUnreadableNodeIsNotTreatedAsUnused() {
        cluster.newNode.failure = Optional.of("it refuses the login");

        assertThat(check(0)).isInstanceOf(Outcome.Blocked.class);
    }

    @Test
    void aClientThatComesDuringTheRebuildCallsTheOperatorWhileTheRebuildContinues() {
        check(0);
        assertThat(watch("rebuild-dc_new", 15)).isEqualTo(REBUILDING);
        cluster.newNode.serveReads("shop", GOCQL_DRIVER, 200);

        Outcome warned = watch("rebuild-dc_new", 15);

        assertThat(warned).isInstanceOfSatisfying(Outcome.NeedsOperator.class, needs -> {
            assertThat(needs.progress().fraction()).hasValue(0.5);
            assertThat(needs.progress().detail()).contains("missed rows", "half is copied");
            assertThat(needs.checkAgainAfter()).isEqualTo(Duration.ofSeconds(2));
        });
        assertThat(objectionNames(warned)).hasSize(2).contains("client:shop/gocql");
        cluster.newNode.clients.clear();
        Outcome later = watch("rebuild-dc_new", 3_600);
        assertThat(objectionNames(later)).as("the warning outlasts the client").hasSize(1);
        cluster.waiveAll(later);
        assertThat(watch("rebuild-dc_new", 1)).isEqualTo(REBUILDING);
    }

    @Test
    void convoysOwnComparisonIsNoClientButAWriteBesideItIs() {
        check(0);
        cluster.newNode.countScan();
        cluster.newNode.countReads(30);
        assertThat(watch("verify-dc_new", 15)).isEqualTo(REBUILDING);
        cluster.newNode.countReads(30);
        assertThat(watch("verify-dc_new", 15)).isEqualTo(REBUILDING);

        cluster.newNode.countWrite();
        assertThat(watch("verify-dc_new", 15)).isInstanceOf(Outcome.NeedsOperator.class);
    }

    @Test
    void requestsWhileANodeCouldNotBeReadAreFoundLater() {
        cluster.newNode.countScan();
        check(0);
        cluster.newNode.failure = Optional.of("no answer");
        watch("rebuild-dc_new", 15);
        cluster.newNode.countWrite();
        cluster.newNode.failure = Optional.empty();
        watch("rebuild-dc_new", 15);

        assertThat(measuredRows()).contains(List.of("shop.orders", "", "2 requests"));
        assertThat(cluster.notes.listMeasurements().get(0).unobserved())
                .anyMatch(line -> line.startsWith("n1 could not be read"));
    }

    @Test
    void requestsOfAnUnreadNodeAreDatedFromItsLastReadingButRepeatNoWaivedName() {
        check(0);
        Instant lastReading = cluster.contextAfter(0).now();
        cluster.newNode.failure = Optional.of("no answer");
        watch("rebuild-dc_new", 600);
        cluster.newNode.countWrite();
        StepObjection earlier = StepObjection.waivable("client", "requests@dc_new/" + lastReading, "On another node.");
        Waiver.save(cluster.notes, new Waiver(earlier, "test", "ann", lastReading));
        cluster.newNode.failure = Optional.empty();

        assertThat(StepObjections.listIn(watch("rebuild-dc_new", 600)))
                .singleElement()
                .asString()
                .contains("Requests reached dc_new after " + DurationText.formatInstant(lastReading));
        assertThat(objectionNames(watch("rebuild-dc_new", 15))).hasSize(1);
    }

    @Test
    void theWatchEndsWithALastSampleAfterTheVerification() {
        check(0);
        cluster.newNode.countWrite();
        watch("check-consistency", 1);
        cluster.newNode.serveReads("shop", JAVA_DRIVER, 900);

        assertThat(watch("cutover", 60)).isEqualTo(REBUILDING);
        assertThat(measuredRows()).containsExactly(List.of("shop.orders", "", "1 request"));
    }

    @Test
    void aFailingWatcherDoesNotCostTheStepsOutcome() {
        Checks failing = TestChecks.of(new RunWatcher() {
            @Override
            public void read(Position position, StepContext context) {
                throw new IllegalStateException("broken");
            }
        });

        assertThat(RunWatchers.watch(failing, cluster.positionOf("rebuild-dc_new"), cluster.contextAfter(0))
                        .orElseThrow()
                        .addTo(REBUILDING))
                .isEqualTo(REBUILDING);
    }

    private Outcome check(long afterSeconds) {
        return cluster.poll(handler, new CheckEmptyDatacenter(NEW_DATACENTER, true, false), afterSeconds);
    }

    private Outcome watch(String step, long afterSeconds) {
        return RunWatchers.watch(watchers, cluster.positionOf(step), cluster.contextAfter(afterSeconds))
                .orElseThrow()
                .addTo(REBUILDING);
    }

    private List<List<String>> measuredRows() {
        return cluster.notes.listMeasurements().get(0).rows();
    }
}
