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
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.schema.freeze.FakeGuard;
import io.convoy.migration.schema.freeze.SchemaFreezes;
import io.convoy.migration.schema.permits.Permit;
import io.convoy.migration.schema.permits.SchemaPermission;
import io.convoy.migration.schema.permits.SchemaPermits;
import io.convoy.migration.schema.permits.WaitingJobs;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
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
    void aGapEndsAfterHalfOfTheLongestFreezeAlthoughAJobStillWaits() {
        beginGapAfterARefusal();

        now = readCycle().since().plus(Duration.ofMinutes(59));
        assertThat(check("rebuild-dc_new")).get().asString().contains("has not been served");

        now = readCycle().since().plus(Duration.ofHours(1));
        assertThat(check("rebuild-dc_new")).get().asString().contains("is over");
    }

    /** Begins a gap as the rebuild's handler would, and advances to its earliest end. */
    private void beginGapAfterARefusal() {
        guard.addNode(cluster.name(), "node-of-" + cluster.name(), true);
        assertThat(check("rebuild-dc_new")).isEmpty();
        freezes.enforce(cluster, run);
        assertThat(guard.allowsDrops(cluster.name())).isFalse();
        assertThatExceptionOfType(Refusal.class)
                .isThrownBy(() -> waitingJobs.requireAllowed(
                        SchemaPermission.refusedUntilGap("frozen", Duration.ofSeconds(30)),
                        cluster.name(),
                        JOB,
                        Optional.of("drop")));

        FreezeCycle gap = readCycle()
                .beginGap(
                        Duration.ofHours(2), OptionalDouble.empty(), readCycle().until());
        gap.saveTo(notes, findStep("rebuild-dc_new").id());
        now = gap.until();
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
        return precondition.check(
                new Position(plan, plan.steps().indexOf(step), Direction.FORWARD),
                new StepContext(run, step.id(), Direction.FORWARD, cluster, 1, now, now, Optional.empty(), notes));
    }
}
