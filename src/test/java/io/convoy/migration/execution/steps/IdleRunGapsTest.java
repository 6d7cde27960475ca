package io.convoy.migration.execution.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.TestClusters;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.SamplePlans;
import io.convoy.migration.plan.model.Undo;
import io.convoy.migration.schema.freeze.FakeGuard;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import io.convoy.migration.schema.freeze.StreamActivity;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class IdleRunGapsTest {

    private static final PlannedStep REBUILD = SamplePlans.step(
            "010-rebuild",
            new CassandraStep.RebuildDatacenter(
                    "dc_new", "dc_old", List.of("shop"), 1, Optional.empty(), Optional.of(Duration.ofHours(2))),
            Undo.none("It only adds data."));

    @Inject
    RunRig.Factory rigs;

    @Inject
    NoteStore notes;

    @Inject
    SchemaFreezes freezes;

    @Inject
    FakeGuard guard;

    private final Cluster cluster = TestClusters.withTargetDatacenter(
            "fake-" + UUID.randomUUID().toString().substring(0, 8));
    private final ChangePlan plan = RunRig.plan(cluster.name(), List.of(REBUILD));
    private RunRig rig;

    @BeforeEach
    void pauseAFrozenRebuild() {
        rig = rigs.startRun(name -> RunRig.plan(name, List.of(REBUILD)));
        rig.sendCommand(runs -> runs.pause(rig.run, RunRig.ANN));
        rig.pollOnce();
        guard.addNode(cluster.name(), "node-of-" + cluster.name(), true);
        guard.setActivity(cluster.name(), StreamActivity.QUIET);
        freezes.requestFreeze(cluster.name(), rig.run, "a rebuild");
        freezes.enforce(cluster, rig.run);
    }

    @AfterEach
    void endTheRun() {
        freezes.release(cluster, rig.run);
        rig.endAndCheckHistory();
    }

    @Test
    void aPausedRebuildIsUnfrozenOnceItHasBeenIdle() {
        IdleRunGaps gaps = createGaps((step, context) -> true);

        assertThat(allowsDropsAfter(gaps, Duration.ZERO)).isFalse();
        assertThat(allowsDropsAfter(gaps, IdleRunGaps.IDLE_TIME)).isTrue();
        assertThat(FreezeCycle.find(notes.open(rig.run), REBUILD.id()).map(FreezeCycle::phase))
                .contains(FreezeCycle.Phase.GAP);
    }

    @Test
    void theFreezeStaysWhileANodeStreams() {
        assertFreezeStays(createGaps((step, context) -> false));
    }

    @Test
    void theFreezeStaysWhileANodeRepairs() {
        guard.setActivity(cluster.name(), new StreamActivity(true, false, true));

        assertFreezeStays(createGaps((step, context) -> true));
    }

    @Test
    void theFreezeStaysIfTheRunIsResumedDuringTheCheck() {
        assertFreezeStays(createGaps((step, context) -> {
            rig.sendCommand(runs -> runs.resume(rig.run, RunRig.ANN));
            return true;
        }));
    }

    @Test
    void aDelayedReleaseLeavesTheFreezeOfARunThatHasContinued() {
        freezes.releaseIf(cluster, rig.run, "idle", () -> false);

        assertThat(guard.allowsDrops(cluster.name())).isFalse();
        assertThat(freezes.find(cluster.name()).orElseThrow().isReleasing()).isFalse();
    }

    private void assertFreezeStays(IdleRunGaps gaps) {
        assertThat(allowsDropsAfter(gaps, Duration.ZERO)).isFalse();
        assertThat(allowsDropsAfter(gaps, IdleRunGaps.IDLE_TIME)).isFalse();
        assertThat(FreezeCycle.find(notes.open(rig.run), REBUILD.id())).isEmpty();
    }

    private IdleRunGaps createGaps(GapCheck check) {
        return new IdleRunGaps(rig.store, notes, freezes, List.of(check), rig.clock);
    }

    private boolean allowsDropsAfter(IdleRunGaps gaps, Duration time) {
        rig.clock.advance(time);
        gaps.releaseIfIdle(cluster, rig.run, new Position(plan, 0, RunState.Direction.FORWARD));
        return guard.allowsDrops(cluster.name());
    }
}
