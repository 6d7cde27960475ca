package io.convoy.migration.execution.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.convoy.PostgresForTests;
import io.convoy.TestClusters;
import io.convoy.common.base.Actor;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.TunedFreeze;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.schema.freeze.FakeGuard;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import io.convoy.migration.schema.freeze.StreamActivity;
import io.convoy.migration.schema.permits.Permit;
import io.convoy.migration.schema.permits.SchemaPermission;
import io.convoy.migration.schema.permits.SchemaPermits;
import io.convoy.migration.schema.permits.WaitingJobs;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class OpenPermitsPreconditionTest {

    private static final Actor JOB = new Actor("nightly-load");

    @Inject
    OpenPermitsPrecondition precondition;

    @Inject
    SchemaPermits permits;

    @Inject
    SchemaFreezes freezes;

    @Inject
    WaitingJobs waitingJobs;

    @Inject
    FakeGuard guard;

    @Inject
    FreezeGaps gaps;

    private final ChangePlan plan = SchemaWindowsTest.read("demo");
    private final JsonNotes notes = JsonNotes.empty();
    private Instant now = Instant.now();
    private final RunId run = RunId.random();
    private final Cluster cluster =
            TestClusters.withTargetDatacenter("fake-" + run.value().toString().substring(0, 8));

    @Test
    void noNodeLeavesWhileAPermitIsOpen() {
        Permit permit = permits.grant(cluster.name(), Duration.ofMinutes(5), "drop staging tables", JOB);

        assertThat(check("shrink-system_auth")).isEmpty();
        PlannedStep step = findStep("decommission-127.1.1.1");
        assertThat(new RemovalStarts().advance(positionOf(step), contextOf(step), () -> Outcome.done("has left")))
                .isInstanceOf(Outcome.Waiting.class);
        assertThat(check("decommission-127.1.1.1"))
                .containsInstanceOf(Outcome.Waiting.class)
                .get()
                .asString()
                .contains("nightly-load", permit.id().toString());

        permits.returnPermit(cluster.name(), permit.id(), JOB);
        assertThat(check("decommission-127.1.1.1")).isEmpty();
    }

    @Test
    void aRebuildWhoseFreezeStepWasOverriddenRequestsTheFreezeAndWaitsForPermits() {
        permits.grant(cluster.name(), Duration.ofMinutes(5), "drop staging tables", JOB);

        assertThat(check("rebuild-dc_new")).isPresent();

        assertThat(freezes.find(cluster.name())).isPresent();
        freezes.release(cluster, run);
    }

    @Test
    void aGapWaitsForARefusedJobAndItsPermitAndThenFreezesAgain() {
        beginGapAfterARefusal();

        assertThat(check("rebuild-dc_new")).get().asString().contains("1 refused job has not been served");
        assertThat(guard.allowsDrops(cluster.name())).isTrue();
        assertThat(freezes.find(cluster.name())).isEmpty();

        waitingJobs.requireAllowed(SchemaPermission.ALLOWED, cluster.name(), JOB, Optional.of("drop"));
        Permit permit = permits.grant(cluster.name(), Duration.ofMinutes(5), "drop", JOB);
        assertThat(check("rebuild-dc_new")).get().asString().contains("is over");
        assertThat(check("rebuild-dc_new"))
                .get()
                .asString()
                .contains(permit.id().toString());
        assertThat(guard.allowsDrops(cluster.name())).isTrue();

        permits.returnPermit(cluster.name(), permit.id(), JOB);
        assertThat(check("rebuild-dc_new")).isEmpty();
        assertThat(guard.allowsDrops(cluster.name())).isFalse();
        assertThat(readCycle().phase()).isEqualTo(FreezeCycle.Phase.FROZEN);
        freezes.release(cluster, run);
    }

    @Test
    void aGapThatPassedWithoutAPollBeginsAgain() {
        now = planGap().until().plus(Duration.ofHours(2));

        assertThat(check("rebuild-dc_new")).get().asString().contains("pauses for schema changes");
        assertThat(guard.allowsDrops(cluster.name())).isTrue();

        now = readCycle().until();
        assertThat(check("rebuild-dc_new")).get().asString().contains("is over");
    }

    @Test
    void aGapEndsAfterHalfOfTheLongestFreezeAlthoughAJobStillWaits() {
        beginGapAfterARefusal();

        now = readCycle().since().plus(Duration.ofMinutes(59));
        assertThat(check("rebuild-dc_new")).get().asString().contains("has not been served");

        now = readCycle().since().plus(Duration.ofHours(1));
        assertThat(check("rebuild-dc_new")).get().asString().contains("is over");
    }

    @Test
    void theCopyWaitsOnceForANodeThatIsDownAndPausesAfterItsReturn() {
        guard.addNode(cluster.name(), "node-of-" + cluster.name(), true);
        guard.setActivity(cluster.name(), new StreamActivity(false, false, false));
        assertThat(mayStream("rebuild-dc_new")).isTrue();
        now = readCycle().until();
        assertThat(mayStream("rebuild-dc_new")).isFalse();
        assertThat(mayStream("rebuild-dc_new"))
                .as("while the node may be rebooting")
                .isFalse();

        now = now.plus(FreezeCycle.LEASE_TIME).plusSeconds(1);
        assertThat(mayStream("rebuild-dc_new")).isFalse();
        assertThat(mayStream("rebuild-dc_new")).isTrue();
        now = readCycle().until();
        assertThat(mayStream("rebuild-dc_new")).isFalse();
        assertThat(mayStream("rebuild-dc_new")).isTrue();

        now = readCycle().until();
        guard.setActivity(cluster.name(), new StreamActivity(true, false, true));
        assertThat(mayStream("rebuild-dc_new")).isFalse();
        assertThat(readCycle().phase()).as("while a repair runs").isEqualTo(FreezeCycle.Phase.FROZEN);
        guard.setActivity(cluster.name(), StreamActivity.QUIET);
        assertThat(mayStream("rebuild-dc_new")).isFalse();
        assertThat(readCycle().phase()).isEqualTo(FreezeCycle.Phase.GAP);
        freezes.release(cluster, run);
    }

    @Test
    void aTunedBoundReplacesThePlans() {
        guard.addNode(cluster.name(), "node-of-" + cluster.name(), true);
        new TunedFreeze(Duration.ofMinutes(10)).saveTo(notes);

        assertThat(check("rebuild-dc_new")).isEmpty();

        assertThat(readCycle().until()).isBeforeOrEqualTo(now.plus(Duration.ofMinutes(10)));
        freezes.release(cluster, run);
    }

    @Test
    void aRepairOutsideTheFreezePausesOnlyForARefusedJob() {
        guard.setActivity(cluster.name(), StreamActivity.QUIET);
        assertThat(mayStream("repair-system_auth"))
                .as("before its lease is stored")
                .isFalse();
        assertThat(countMinutesOfRepair(200)).isEqualTo(200);

        refuseTheJob();

        assertThat(countMinutesOfRepair(120)).isLessThan(120);
        assertThat(mayStream("repair-system_auth")).isFalse();
        assertThat(FreezeCycle.find(notes, FreezeCycle.REPAIRS).orElseThrow().isLeasedAt(now))
                .isFalse();
    }

    @Test
    void aFreezeThatFollowsARepairKeepsTheGapThatARefusedJobWasTold() {
        guard.addNode(cluster.name(), "node-of-" + cluster.name(), true);
        guard.setActivity(cluster.name(), StreamActivity.QUIET);
        assertThat(mayStream("repair-system_auth")).isFalse();
        assertThat(countMinutesOfRepair(100)).isEqualTo(100);
        Instant promised =
                FreezeCycle.find(notes, FreezeCycle.REPAIRS).orElseThrow().until();
        refuseTheJob();

        assertThat(check("rebuild-dc_new")).isEmpty();

        assertThat(readCycle().until()).isEqualTo(promised);
        freezes.release(cluster, run);
    }

    @Test
    void aRepairThatFollowsARemovalCountsItsTimeForARefusedJob() {
        guard.setActivity(cluster.name(), StreamActivity.QUIET);
        assertThat(check("withdraw-system_auth")).isEmpty();
        refuseTheJob();
        now = now.plus(Duration.ofMinutes(50));
        assertThat(check("withdraw-system_auth")).isEmpty();

        assertThat(mayStream("repair-system_auth")).isFalse();

        assertThat(countMinutesOfRepair(120)).isBetween(30, 70);
    }

    @Test
    void aRestingRunEndsItsLeaseWhenNoNodeRepairs() {
        PlannedStep step = findStep("repair-system_auth");
        assertThat(mayStream("repair-system_auth")).isFalse();
        for (boolean isRepairing : List.of(true, false)) {
            guard.setActivity(cluster.name(), new StreamActivity(true, false, isRepairing));

            new RunStreams(gaps, List.of()).observe(positionOf(step), contextOf(step));

            assertThat(FreezeCycle.find(notes, FreezeCycle.REPAIRS)
                            .orElseThrow()
                            .isLeasedAt(now))
                    .isEqualTo(isRepairing);
        }
    }

    private int countMinutesOfRepair(int limit) {
        int minutes = 0;
        while (minutes < limit && mayStream("repair-system_auth")) {
            minutes += 2;
            now = now.plus(Duration.ofMinutes(2));
        }
        return minutes;
    }

    /** Polls a step whose streams end at once. */
    private boolean mayStream(String name) {
        PlannedStep step = findStep(name);
        AtomicBoolean isAllowed = new AtomicBoolean();
        new RunStreams(gaps, List.of()).supervise(positionOf(step), contextOf(step), context -> {
            isAllowed.set(context.streams().requestStart().isPresent());
            context.streams().reportRunning(false);
            return Outcome.waiting("streaming", Duration.ofSeconds(1));
        });
        return isAllowed.get();
    }

    /** Opens a gap, and advances to its earliest end. */
    private void beginGapAfterARefusal() {
        FreezeCycle gap = planGap();
        refuseTheJob();
        now = gap.since();
        assertThat(check("rebuild-dc_new")).isPresent();
        now = gap.until();
    }

    /** Stores a gap as the end of a poll would. The next poll releases the freeze. */
    private FreezeCycle planGap() {
        guard.addNode(cluster.name(), "node-of-" + cluster.name(), true);
        assertThat(check("rebuild-dc_new")).isEmpty();
        freezes.enforce(cluster, run);
        assertThat(guard.allowsDrops(cluster.name())).isFalse();

        FreezeCycle gap = readCycle()
                .beginGap(
                        Duration.ofHours(2), OptionalDouble.empty(), readCycle().until());
        gap.saveTo(notes, findStep("rebuild-dc_new").id());
        return gap;
    }

    private void refuseTheJob() {
        assertThatExceptionOfType(Refusal.class)
                .isThrownBy(() -> waitingJobs.requireAllowed(
                        SchemaPermission.refusedUntilGap("frozen", Duration.ofSeconds(30)),
                        cluster.name(),
                        JOB,
                        Optional.of("drop")));
    }

    private FreezeCycle readCycle() {
        return FreezeCycle.find(notes, findStep("rebuild-dc_new").id()).orElseThrow();
    }

    private PlannedStep findStep(String name) {
        return plan.steps().stream()
                .filter(each -> each.id().value().endsWith(name))
                .findFirst()
                .orElseThrow();
    }

    private Optional<Outcome> check(String name) {
        PlannedStep step = findStep(name);
        return precondition.check(positionOf(step), contextOf(step));
    }

    private Position positionOf(PlannedStep step) {
        return new Position(plan, plan.steps().indexOf(step), Direction.FORWARD);
    }

    private StepContext contextOf(PlannedStep step) {
        return new StepContext(run, step.id(), Direction.FORWARD, cluster, 1, now, now, Optional.empty(), notes);
    }
}
