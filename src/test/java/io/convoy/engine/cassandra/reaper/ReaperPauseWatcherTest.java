package io.convoy.engine.cassandra.reaper;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.TestClusters;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.WatcherFindings;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.SamplePlans;
import io.convoy.migration.plan.model.Undo;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReaperPauseWatcherTest {

    private static final PlannedStep PAUSE =
            SamplePlans.step("010-pause-repairs", new CassandraStep.PauseRepairs(), Undo.none("It is only a test."));

    private final Cluster cluster = TestClusters.withTargetDatacenter("orders");
    private final JsonNotes notes = JsonNotes.empty();
    private final Map<String, Duration> graceByTable =
            new HashMap<>(Map.of("shop.orders", Duration.ofDays(10), "shop.sessions", Duration.ofHours(1)));
    private boolean isPaused = true;
    private final ReaperPauseWatcher watcher = new ReaperPauseWatcher(context -> isPaused, any -> graceByTable);

    @Test
    void aTableIsNamedFromFourFifthsOfItsGraceTimeUntilThatIsRaised() {
        assertThat(watchOnDay(0)).isEmpty();
        assertThat(watchOnDay(7)).isEmpty();
        assertThat(watchOnDay(8)).get().asString().contains("shop.orders").doesNotContain("shop.sessions");

        graceByTable.put("shop.orders", Duration.ofDays(30));

        assertThat(watchOnDay(9)).isEmpty();
    }

    @Test
    void theWarningEndsWhenReaperIsResumed() {
        assertThat(watchOnDay(0)).isEmpty();
        assertThat(watchOnDay(20)).isPresent();

        isPaused = false;

        assertThat(watchOnDay(20)).isEmpty();
    }

    @Test
    void theWarningShowsBesideAnotherOneWhileAStepWorksOrWaitsForAPerson() {
        assertThat(watchOnDay(0)).isEmpty();
        WatcherFindings findings = new WatcherFindings(List.of(
                Outcome.NeedsOperator.of(
                        CassandraCode.LOST_NODE_IN_RING, "old-3 is lost", List.of("Replace it"), Duration.ZERO),
                watchOnDay(12).orElseThrow()));
        List<Outcome> steps = List.of(
                Outcome.waiting("the step's text", Duration.ZERO),
                new Outcome.Blocked(RunCode.POINT_OF_NO_RETURN, "the step's text", Duration.ZERO),
                Outcome.NeedsOperator.of(RunCode.APPLICATIONS_AWAITED, "the step's text", List.of(), Duration.ZERO));

        assertThat(findings.listConditions())
                .allMatch(warning ->
                        warning.effect() == Effect.WARN && warning.concern().includesData())
                .extracting(Condition::code)
                .containsExactly("LOST_NODE_IN_RING", "REPAIRS_PAUSED_TOO_LONG");
        assertThat(steps).allSatisfy(step -> {
            Outcome.NeedsOperator shown = (Outcome.NeedsOperator) findings.addTo(step);
            assertThat(shown.progress().detail()).contains("the step's text", "old-3", "shop.orders");
            assertThat(shown.request().instructions()).hasSize(2);
            assertThat(shown.conditions()).isEqualTo(step.conditions());
        });
    }

    @ParameterizedTest
    @CsvSource({"10,true", "17,false"})
    void aSecondPauseCountsFromTheFirstUnlessReaperHadAWeekInBetween(int day, boolean isWarned) {
        assertThat(watchOnDay(0)).isEmpty();
        assertThat(watchOnDay(9)).isPresent();
        isPaused = false;
        assertThat(watchOnDay(day)).isEmpty();

        isPaused = true;

        assertThat(watchOnDay(day).isPresent()).isEqualTo(isWarned);
    }

    private Optional<Outcome> watchOnDay(int day) {
        Instant now = Instant.EPOCH.plus(Duration.ofDays(day));
        return TestChecks.poll(
                watcher,
                new Position(RunRig.plan(cluster.name(), List.of(PAUSE)), 0, RunState.Direction.FORWARD),
                new StepContext(
                        StepDriver.RUN,
                        PAUSE.id(),
                        RunState.Direction.FORWARD,
                        cluster,
                        1,
                        now,
                        now,
                        Optional.empty(),
                        notes));
    }
}
