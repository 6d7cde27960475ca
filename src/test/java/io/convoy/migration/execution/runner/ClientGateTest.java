package io.convoy.migration.execution.runner;

import static io.convoy.migration.execution.run.RunRig.ANN;
import static io.convoy.migration.execution.run.RunRig.inTransaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.PostgresForTests;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.DeletionGuards;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.Undo;
import io.convoy.reporting.notification.watch.RunWait;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Drives a run through a client gate whose proof the test controls. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ClientGateTest {

    private static final StepId CUTOVER = new StepId("010-cutover");
    private static final Outcome QUESTION =
            new Outcome.Blocked(RunCode.ANSWER_AWAITED, "Moved?", Duration.ofMinutes(1));
    private static final Outcome MISSING = new Outcome.Blocked(
            CassandraCode.KEYSPACE_NOT_COPIED, "A keyspace is missing. Add it", Duration.ofSeconds(5));

    private final RunRig.Factory rigs;
    private final NoteStore notes;
    private Supplier<Optional<Outcome>> proofResult = Optional::empty;
    private RunRig rig;

    ClientGateTest(RunRig.Factory rigs, NoteStore notes) {
        this.rigs = rigs;
        this.notes = notes;
    }

    @BeforeEach
    void startRun() {
        rig = rigs.startRun(cluster -> RunRig.plan(
                cluster,
                List.of(
                        RunRig.step(CUTOVER.value(), new Gate("Moved?"), Undo.none("It is a test.")),
                        RunRig.step("020-last", new Gate("Last?"), Undo.none("It is a test.")))));
        rig.proofs.add(new ScriptedProof(() -> proofResult.get()));
    }

    @AfterEach
    void endRun() {
        rig.endAndCheckHistory();
    }

    @Test
    void aGateAsksOnlyWhileItsProofHolds() {
        rig.scripts.scriptOutcomes("Moved?", QUESTION, QUESTION);
        assertThat(isAsking()).as("before the first poll").isFalse();
        rig.pollOnce();
        assertThat(isAsking()).isTrue();
        assertThat(findWait().need()).isEqualTo(RunWait.Need.ANSWER);

        proofResult = () -> Optional.of(MISSING);
        rig.pollOnce();

        assertThat(rig.scripts.calls()).hasSize(1);
        assertThat(isAsking()).isFalse();
        assertThat(findWait().need()).isEqualTo(RunWait.Need.ACTION);
        assertThat(findWait().reason()).contains("A keyspace is missing. Add it");
        assertThat(inTransaction(() -> rig.runs.findRequest(readRun())).map(OperatorRequest::need))
                .hasValue(OperatorRequest.Need.CORRECTION);
        assertThatThrownBy(this::answer).isInstanceOf(Refusal.class).hasMessageContaining("A keyspace is missing");
        assertThat(inTransaction(() -> readRun().conditions().list())).isEqualTo(MISSING.conditions());
        assertThat(inTransaction(() -> rig.runs.findRequest(readRun()))
                        .orElseThrow()
                        .instructions())
                .as("The safe remedy precedes the waiver")
                .hasSize(2)
                .startsWith(MISSING.conditions().get(0).remedy());

        proofResult = Optional::empty;
        rig.pollOnce();
        rig.pollOnce();

        assertThat(isAsking()).isTrue();
        assertThat(rig.scripts.calls()).hasSize(2);
        assertThat(rig.findAuditEntries("gate.closed")).hasSize(1);
        assertThat(rig.findAuditEntries("gate.opened")).hasSize(1);
    }

    @Test
    void anAnswerGivenInAdvanceWaitsForAProofThatTakesLongerThanTheStepsLimit() {
        answer();
        proofResult = () -> Optional.of(Outcome.waiting("Comparing", RunRig.STEP_TIMEOUT));
        rig.pollUntilIdle();

        assertThat(rig.scripts.calls()).isEmpty();
        assertThat(rig.state()).isInstanceOf(RunState.Waiting.class);

        proofResult = Optional::empty;
        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
    }

    @Test
    void aProofThatCannotBeReadClosesTheGateUntilItIsWaived() {
        proofResult = () -> {
            throw new IllegalStateException("No node answers");
        };
        rig.pollUntilIdle();

        assertThat(rig.scripts.calls()).isEmpty();
        assertThat(rig.state()).isInstanceOf(RunState.Waiting.class);
        assertThat(rig.state().reason()).contains("No node answers");

        RunOverrides overrides = new RunOverrides(
                rig.store,
                notes,
                rig.plans,
                new DeletionGuards(TestChecks.of()),
                new RunCommands(rig.store, rig.triggers, rig.policies, rig.clock),
                rig.clock);
        inTransaction(() -> overrides.waiveObjections(rig.run, Set.of("proof:data"), "checked by hand", ANN));
        assertThat(Waiver.listIn(notes.open(rig.run)))
                .extracting(Waiver::coversRollback)
                .containsExactly(false);

        rig.pollUntilIdle();

        assertThat(rig.state()).isInstanceOf(RunState.Succeeded.class);
        assertThat(rig.findAuditEntries("step.waived"))
                .singleElement()
                .asString()
                .contains("proof:data");
    }

    @Test
    void anAnsweredGateAsksNoMoreButShowsALaterObstacle() {
        rig.scripts.scriptOutcomes("Moved?", QUESTION, Outcome.waiting("Repairing", Duration.ofSeconds(1)), MISSING);
        rig.pollOnce();
        answer();
        rig.pollOnce();

        assertThat(isAsking()).isFalse();
        assertThat(RunWait.find(
                        rig.state(),
                        inTransaction(
                                () -> rig.runs.listSteps(rig.runs.find(rig.run).orElseThrow()))))
                .isEmpty();

        rig.pollOnce();
        assertThat(findWait().need()).isEqualTo(RunWait.Need.ACTION);
    }

    private void answer() {
        rig.sendCommand(runs -> runs.confirmStep(rig.run, CUTOVER, "yes", ANN));
    }

    private Run readRun() {
        return inTransaction(() -> rig.runs.find(rig.run)).orElseThrow();
    }

    private boolean isAsking() {
        return inTransaction(() -> rig.runs.isAwaitingAnswer(readRun()));
    }

    private RunWait findWait() {
        return inTransaction(() -> RunWait.find(rig.state(), rig.runs.listSteps(readRun())))
                .orElseThrow();
    }
}
