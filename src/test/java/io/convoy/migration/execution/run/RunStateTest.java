package io.convoy.migration.execution.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.RunState.NeedsAttention;
import io.convoy.migration.execution.run.RunState.Paused;
import io.convoy.migration.execution.run.RunState.Pending;
import io.convoy.migration.execution.run.RunState.RolledBack;
import io.convoy.migration.execution.run.RunState.RollingBack;
import io.convoy.migration.execution.run.RunState.Running;
import io.convoy.migration.execution.run.RunState.Succeeded;
import io.convoy.migration.execution.run.RunState.Waiting;
import io.convoy.migration.execution.store.StateColumns;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunStateTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    @Test
    void aRunGoesForwardStepByStepUntilItHasSucceeded() {
        RunState second = new Pending().started().stepCompleted(2);

        assertThat(second).isEqualTo(new Running(1));
        assertThat(((Running) second).stepCompleted(2)).isEqualTo(new Succeeded());
    }

    @Test
    void aRunGoesBackStepByStepUntilItIsRolledBack() {
        RunState first = new RollingBack(1).stepCompleted(2);

        assertThat(first).isEqualTo(new RollingBack(0));
        assertThat(((RollingBack) first).stepCompleted(2)).isEqualTo(new RolledBack());
    }

    @Test
    void aPausedRunResumesTheWayThatItWasGoing() {
        assertThat(new RollingBack(3).paused("by ada").resume()).isEqualTo(new RollingBack(3));
        assertThat(new Waiting(3, Direction.FORWARD, NOON, "rebuilding")
                        .paused("by ada")
                        .resume())
                .isEqualTo(new Running(3));
    }

    @Test
    void aRollbackBeginsWithTheCurrentStep() {
        assertThat(new NeedsAttention(4, Direction.FORWARD, "lost").rollBack()).isEqualTo(new RollingBack(4));
    }

    @Test
    void onlyDrivenStatesAdvanceAutomatically() {
        assertThat(List.of(new Pending(), new Running(0), new RollingBack(0))).allMatch(RunState::isDriven);
        assertThat(List.of(new Succeeded(), new RolledBack(), new Paused(0, Direction.FORWARD, "")))
                .noneMatch(RunState::isDriven);
    }

    @Test
    void everyStateSurvivesStorageInColumns() {
        List<RunState> states = List.of(
                new Pending(),
                new Running(2),
                new Waiting(2, Direction.BACK, NOON, "waits"),
                new Paused(1, Direction.FORWARD, "by ada"),
                new RollingBack(7),
                new NeedsAttention(3, Direction.BACK, "lost"),
                new Succeeded(),
                new RolledBack());

        assertThat(states).allSatisfy(state -> assertThat(StateColumns.of(state).toRunState())
                .isEqualTo(state));
    }
}
