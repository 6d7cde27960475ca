package io.convoy.migration.execution.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.replan.AmendedRun;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.DriftChecker;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.store.JsonNotes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RestoredRunCheckTest {

    private final RunNotes notes = JsonNotes.empty();
    private final List<Difference> drift =
            new ArrayList<>(List.of(new Difference("keyspace orders", "{dc_new=3}", "{dc_old=3}")));

    @ParameterizedTest
    @EnumSource(Direction.class)
    void aRestoredRunMovesOnlyOnceItsClusterMatches(Direction direction) {
        assertThat(check(direction, run -> drift)).as("without a restore").isEmpty();
        new RestoredRecord(Instant.EPOCH, false).saveTo(notes);

        assertThat(check(direction, run -> drift).toString())
                .contains("keyspace orders is {dc_new=3}", "convoy abandon");
        drift.clear();
        waive(RestoredRecord.toClientsObjection(notes));
        assertThat(check(direction, run -> drift)).isEmpty();
        assertThat(RestoredRecord.awaitsComparison(notes)).isFalse();
        assertThat(RestoredRecord.existsIn(notes)).isTrue();
    }

    @Test
    void anUnreadableClusterNeedsAWaiverForEachRestore() {
        DriftChecker failing = run -> {
            throw new IllegalStateException("no answer");
        };
        new RestoredRecord(Instant.EPOCH, false).saveTo(notes);
        StepObjections.listIn(check(Direction.BACK, failing).orElseThrow()).forEach(this::waive);
        waive(RestoredRecord.toClientsObjection(notes));

        assertThat(check(Direction.BACK, failing)).isEmpty();
        new RestoredRecord(Instant.EPOCH.plusSeconds(1), false).saveTo(notes);
        assertThat(check(Direction.BACK, failing).toString()).contains("no answer");
    }

    @Test
    void aRollbackAsksForTheClientsAfterEachRestoreEvenIfTheRunFirstWentOn() {
        DriftChecker matching = run -> List.of();
        for (int second = 0; second < 2; second++) {
            new RestoredRecord(Instant.ofEpochSecond(second), false).saveTo(notes);
            assertThat(check(Direction.FORWARD, matching)).isEmpty();

            List<StepObjection> objections =
                    StepObjections.listIn(check(Direction.BACK, matching).orElseThrow());
            assertThat(objections)
                    .extracting(StepObjection::name)
                    .containsExactly("restore:clients@" + Instant.ofEpochSecond(second));
            objections.forEach(this::waive);
            assertThat(check(Direction.BACK, matching)).isEmpty();
        }
    }

    private void waive(StepObjection objection) {
        Waiver.save(notes, new Waiver(objection, "checked", "ann", Instant.EPOCH));
    }

    private Optional<Outcome> check(Direction direction, DriftChecker checker) {
        PlanPosition at = PlanPosition.at(
                AmendedRun.readSamplePlan("demo/orders.yaml"),
                "replicate-orders",
                direction,
                TestClusters.orders(),
                notes,
                Instant.EPOCH);
        return new RestoredRunCheck(checker, List.of(), List.of(), new ForgottenGates(TestChecks.of()))
                .check(at.position(), at.context());
    }
}
