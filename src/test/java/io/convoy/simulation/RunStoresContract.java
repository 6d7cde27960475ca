package io.convoy.simulation;

import static io.convoy.migration.execution.run.RunState.Direction.BACK;
import static io.convoy.migration.execution.run.RunState.Direction.FORWARD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.replan.Proposal;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRequest;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StaleEpochException;
import io.convoy.migration.execution.store.Amendment;
import io.convoy.migration.execution.store.AmendmentStore;
import io.convoy.migration.execution.store.ConfirmationStore;
import io.convoy.migration.execution.store.DriftStore;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Undo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the runner relies on in the tables of one run. */
public interface RunStoresContract extends StoreFixture {
    StepId STEP = new StepId("010-first");
    List<Difference> DRIFT = List.of(new Difference("keyspace shop", "gone", "present"));

    record Note(int value) {}

    /** Lets the drift checks claim the run. In the simulator, they have it from its start. */
    void watchRun();

    @Test
    default void aPauseKeepsAllConditionsAndTheNextStepKeepsOnlyWarnings() {
        Condition question = RunCode.ANSWER_AWAITED.toCondition("Moved?");
        Condition warning = CassandraCode.LOST_NODE_IN_RING.toCondition("node:a", "It is still in the ring");
        Run polled = runs().writeState(insertRun(), new RunState.Running(1), NOON)
                .withConditions(RunConditions.Source.WATCHERS, List.of(warning), NOON)
                .withConditions(RunConditions.Source.STEP, List.of(question), NOON);

        Run paused = runs().writeState(polled, new RunState.Paused(1, FORWARD, "paused"), NOON.plusSeconds(1));
        assertThat(runs().rereadRun(RUN).orElseThrow().conditions()).isEqualTo(polled.conditions());

        runs().writeState(paused, new RunState.Running(2), NOON.plusSeconds(2));
        assertThat(runs().rereadRun(RUN).orElseThrow().conditions().list()).containsExactly(warning);
    }

    @Test
    default void aWriteWithAnOldEpochIsRefused() {
        Run first = insertRun();
        Run second = runs().writeState(
                        first, new RunState.Waiting(1, BACK, NOON.plusSeconds(9), "hints"), NOON.plusSeconds(1));

        assertThat(second.epoch()).isEqualTo(1);
        assertThatThrownBy(() -> runs().writeState(first, new RunState.Running(2), NOON))
                .isInstanceOf(StaleEpochException.class);
        assertThat(runs().findRun(RUN)).contains(second);
        assertThat(runs().rereadRun(RUN)).contains(second);
    }

    @Test
    default void aRunIsActiveForItsClusterUntilItEnds() {
        Run active = insertRun();
        assertThat(runs().findActiveRun(CLUSTER)).contains(active);
        assertThat(runs().findActiveRun(new ClusterName("store-contract-other")))
                .isEmpty();
        assertThat(runs().listActiveRuns()).contains(active);
        assertThat(runs().lockIfActive(RUN)).isTrue();
        assertThat(runs().findLatestEndedRun(CLUSTER)).isEmpty();

        Run ended = runs().writeState(active, new RunState.Succeeded(), NOON);
        assertThat(runs().findActiveRun(CLUSTER)).isEmpty();
        assertThat(runs().listActiveRuns()).doesNotContain(ended);
        assertThat(runs().lockIfActive(RUN)).isFalse();
        assertThat(runs().findLatestEndedRun(CLUSTER)).contains(ended);
        assertThat(runs().listSucceededRuns(10_000)).contains(ended);
    }

    @Test
    default void aRequestKeepsTheEpochAndIsClearedOnlyByItsKind() {
        Run run = insertRun();
        RunRequest rollback = new RunRequest(RunRequest.Kind.ROLL_BACK, ANN);
        runs().saveRequest(RUN, new RunRequest(RunRequest.Kind.PAUSE, ANN));
        runs().saveRequest(RUN, rollback);
        runs().clearRequest(RUN, RunRequest.Kind.PAUSE);
        assertThat(runs().findRequest(RUN)).contains(rollback);
        assertThat(runs().findRun(RUN)).contains(run);

        runs().clearRequest(RUN, RunRequest.Kind.ROLL_BACK);
        assertThat(runs().findRequest(RUN)).isEmpty();
    }

    @Test
    default void attemptsAreUpdatedAndListedInTheOrderOfTheirStarts() {
        insertRun();
        Attempt begun = Attempt.begin(STEP, FORWARD, 1, 1, NOON);
        Attempt failed = begun.withResult(Attempt.Result.FAILED, List.of("refused"), NOON.plusSeconds(1));
        Attempt undo = Attempt.begin(STEP, BACK, 1, 2, NOON.plusSeconds(2));
        Attempt again = Attempt.begin(STEP, FORWARD, 2, 3, NOON.plusSeconds(3));
        List.of(begun, failed, undo, again).forEach(attempt -> runs().saveAttempt(RUN, attempt));

        assertThat(runs().listAttempts(RUN)).containsExactly(failed, undo, again);
        assertThat(runs().listAttempts(RUN, STEP, FORWARD)).containsExactly(failed, again);
    }

    @Test
    default void aStepHasOneMemoryForEachDirection() {
        insertRun();
        runs().saveMemory(RUN, STEP, FORWARD, Optional.of("[1]"));
        runs().saveMemory(RUN, STEP, FORWARD, Optional.of("[2]"));
        runs().saveMemory(RUN, STEP, BACK, Optional.of("[3]"));
        runs().saveMemory(RUN, STEP, BACK, Optional.empty());

        assertThat(runs().loadMemory(RUN, STEP, FORWARD).initialJson()).contains("[2]");
        assertThat(runs().loadMemory(RUN, STEP, BACK).initialJson()).isEmpty();
    }

    @Test
    default void notesAreFoundByALiteralPrefixOnceTheyAreSaved() {
        NoteKey<Note> parent = new NoteKey<>("a_", Note.class);
        insertRun();
        JsonNotes notes = store(NoteStore.class).open(RUN);
        Map.of("a_/1", 1, "a_/2", 2, "ab/3", 3)
                .forEach((key, value) -> notes.put(new NoteKey<>(key, Note.class), new Note(value)));
        assertThat(store(NoteStore.class).open(RUN).findAll(parent)).isEmpty();

        store(NoteStore.class).save(RUN, notes);
        notes.remove(parent.child(1));
        notes.put(parent.child(2), new Note(4));
        store(NoteStore.class).save(RUN, notes);
        assertThat(store(NoteStore.class).open(RUN).findAll(parent)).containsExactly(new Note(4));
    }

    @Test
    default void theFirstAnswerCountsWithItsAuthorAndTime() {
        insertRun();
        ConfirmationStore.GateId gate = new ConfirmationStore.GateId(RUN, STEP, FORWARD);
        store(ConfirmationStore.class).confirm(gate, "moved", ANN, NOON);
        store(ConfirmationStore.class).confirm(gate, "again", Actor.CONVOY, NOON.plusSeconds(1));

        assertThat(store(ConfirmationStore.class).findComment(gate)).contains("moved (ann)");
        assertThat(store(ConfirmationStore.class).findAnswerTime(gate)).contains(NOON);
        assertThat(store(ConfirmationStore.class).findComment(new ConfirmationStore.GateId(RUN, STEP, BACK)))
                .isEmpty();
    }

    @Test
    default void driftIsStoredOnlyAtThePositionOfADrivenRun() {
        Run run = insertRun();
        drift().saveUnreportedDrift(RUN, new Position(createPlan(), 1, FORWARD), DRIFT);
        drift().saveUnreportedDrift(RUN, new Position(createPlan(), 0, BACK), DRIFT);
        runs().writeState(run, new RunState.Paused(0, FORWARD, "paused"), NOON);
        drift().saveUnreportedDrift(RUN, new Position(createPlan(), 0, FORWARD), DRIFT);

        assertThat(runs().findUnreportedDrift(RUN)).isEmpty();
    }

    @Test
    default void onlyAcceptedDriftOutlastsAnAmendedPlan() {
        insertRun();
        watchRun();
        Position position = new Position(createPlan(), 0, FORWARD);
        drift().saveObservedDrift(RUN, DRIFT, NOON);
        drift().saveUnreportedDrift(RUN, position, DRIFT);
        assertThat(runs().findUnreportedDrift(RUN)).isEqualTo(DRIFT);
        drift().markReported(RUN, DRIFT);
        assertThat(runs().findUnreportedDrift(RUN)).isEmpty();
        assertThat(drift().findDriftState(RUN)).contains(new DriftStore.DriftState(DRIFT, DRIFT, List.of()));
        drift().saveAcceptedDrift(RUN, DRIFT);
        assertThat(drift().findDriftState(RUN)).contains(new DriftStore.DriftState(DRIFT, List.of(), DRIFT));

        drift().markReported(RUN, DRIFT);
        drift().saveUnreportedDrift(RUN, position, DRIFT);
        runs().writePlan(RUN, Digest.of("amended"));
        assertThat(runs().findRun(RUN).map(Run::planDigest)).contains(Digest.of("amended"));
        assertThat(runs().findUnreportedDrift(RUN)).isEmpty();
        assertThat(drift().findDriftState(RUN)).contains(new DriftStore.DriftState(List.of(), List.of(), DRIFT));
    }

    @Test
    default void anAmendmentIsPendingUntilItsDecisionAndKeepsItsPlan() {
        Run run = insertRun();
        ChangePlan plan = createPlan();
        Digest digest = PlanSerializer.digestOf(plan);
        Amendment proposed = Amendment.propose(
                RUN,
                1,
                new Proposal(
                        run.planDigest(),
                        digest,
                        FORWARD,
                        List.of("A keyspace is new"),
                        List.of(),
                        List.of(),
                        List.of(),
                        0,
                        List.of(STEP),
                        List.of(),
                        Map.of(),
                        "{}"),
                List.of(ANN),
                NOON);
        store(AmendmentStore.class).insert(proposed, plan);
        assertThat(store(AmendmentStore.class).findPending(RUN)).contains(proposed);

        Amendment approved = proposed.decide(Amendment.State.APPROVED, new Amendment.Decision(ANN, NOON, "fine"));
        store(AmendmentStore.class).saveDecision(approved);
        assertThat(store(AmendmentStore.class).findPending(RUN)).isEmpty();
        assertThat(store(AmendmentStore.class).listAmendments(RUN)).containsExactly(approved);
        assertThat(store(AmendmentStore.class).requirePlan(RUN, digest)).isEqualTo(plan);
        assertThatThrownBy(() -> store(AmendmentStore.class).requirePlan(RUN, Digest.of("unknown")))
                .isInstanceOf(Refusal.class);
    }

    private RunStore runs() {
        return store(RunStore.class);
    }

    private DriftStore drift() {
        return store(DriftStore.class);
    }

    private static ChangePlan createPlan() {
        return RunRig.plan(
                CLUSTER,
                Stream.of("first", "second")
                        .map(name -> RunRig.step(name, new GeneralStep.Gate("Moved?"), Undo.none("It stays.")))
                        .toList());
    }
}
