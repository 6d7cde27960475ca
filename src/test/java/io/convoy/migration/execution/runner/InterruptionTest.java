package io.convoy.migration.execution.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.PollMode;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TopicSelection;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.model.Undo;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.scheduling.service.HoldService;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Crosses each cause of an interruption with each kind of work, through the real admission and with scripted handlers. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
@SuppressWarnings("NullAway.Init") // Each test calls begin first.
class InterruptionTest {

    private static final NoteKey<Actor> OBSERVER = new NoteKey<>("observer", Actor.class);

    enum Cause {
        HOLD,
        HEALTH_CHECK,
        WINDOW,
        CLOSED_GATE,
        WAVE_PAUSE,
        RUN_PAUSE
    }

    enum Work {
        LEADER_TRIAL,
        DOWNTIME,
        APPLICATION,
        REBUILD,
        QUIET_TIME
    }

    @Inject
    RunRig.Factory rigs;

    @Inject
    HoldService holds;

    @Inject
    NoteStore notes;

    private RunRig rig;
    private ClusterName cluster;
    private PlannedStep step;

    @AfterEach
    void endRun() {
        holds.removeHold(HoldScope.parse("cluster:" + cluster), RunRig.ANN);
        rig.endAndCheckHistory();
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            HOLD,         LEADER_TRIAL, WIND_DOWN, OBSERVE
            HOLD,         DOWNTIME,     WIND_DOWN, WIND_DOWN
            HOLD,         APPLICATION,  WIND_DOWN, WIND_DOWN
            HOLD,         REBUILD,      OBSERVE,   OBSERVE
            HOLD,         QUIET_TIME,   OBSERVE,   OBSERVE
            HEALTH_CHECK, LEADER_TRIAL, WIND_DOWN, OBSERVE
            HEALTH_CHECK, DOWNTIME,     WIND_DOWN, WIND_DOWN
            HEALTH_CHECK, APPLICATION,  WIND_DOWN, WIND_DOWN
            HEALTH_CHECK, REBUILD,      OBSERVE,   OBSERVE
            WINDOW,       LEADER_TRIAL, WIND_DOWN, OBSERVE
            WINDOW,       DOWNTIME,     WIND_DOWN, WIND_DOWN
            WINDOW,       APPLICATION,  WIND_DOWN, WIND_DOWN
            WINDOW,       REBUILD,      OBSERVE,   OBSERVE
            WINDOW,       QUIET_TIME,   WATCH,     WATCH
            CLOSED_GATE,  LEADER_TRIAL, PROCEED,   PROCEED
            CLOSED_GATE,  DOWNTIME,     OBSERVE,   OBSERVE
            CLOSED_GATE,  APPLICATION,  WIND_DOWN, WIND_DOWN
            CLOSED_GATE,  REBUILD,      PROCEED,   PROCEED
            WAVE_PAUSE,   LEADER_TRIAL, WIND_DOWN, OBSERVE
            WAVE_PAUSE,   DOWNTIME,     WIND_DOWN, WIND_DOWN
            WAVE_PAUSE,   APPLICATION,  WIND_DOWN, OBSERVE
            WAVE_PAUSE,   REBUILD,      OBSERVE,   OBSERVE
            RUN_PAUSE,    LEADER_TRIAL, WIND_DOWN, OBSERVE
            RUN_PAUSE,    DOWNTIME,     OBSERVE,   OBSERVE
            RUN_PAUSE,    APPLICATION,  OBSERVE,   OBSERVE
            RUN_PAUSE,    REBUILD,      OBSERVE,   OBSERVE
            """)
    void eachCauseWaitsOnlyForTheWorkThatMustFinish(Cause cause, Work work, PollMode whileBusy, PollMode afterwards) {
        begin(work);
        interrupt(cause);

        assertThat(List.of(poll(), poll())).containsOnly(whileBusy);
        rig.scripts.hasWorkInFlight = false;
        poll();
        assertThat(List.of(poll(), poll())).containsOnly(afterwards);
    }

    @ParameterizedTest
    @CsvSource({"HOLD, WIND_DOWN", "RUN_PAUSE, OBSERVE"})
    void aFailedPollEndsAWindDownOnlyForAPause(Cause cause, PollMode afterFailure) {
        begin(Work.LEADER_TRIAL);
        interrupt(cause);
        rig.scripts.throwOnNextCall(step.apply().tag(), new IllegalStateException("No broker answers"));
        poll();

        assertThat(poll()).isEqualTo(afterFailure);
    }

    @ParameterizedTest
    @CsvSource({
        "HOLD, REBUILD, HELD, CLUSTER",
        "HEALTH_CHECK, APPLICATION, HEALTH_CHECK_FAILING, FLEET",
        "WINDOW, REBUILD, WINDOW_CLOSED, CLUSTER"
    })
    void anInterruptionIsAConditionUntilItEnds(Cause cause, Work work, String code, Condition.Audience audience) {
        begin(work);
        interrupt(cause);
        poll();
        assertThat(readRun().conditions().list())
                .singleElement()
                .returns(code, Condition::code)
                .returns(audience, Condition::audience);

        holds.removeHold(HoldScope.parse("cluster:" + cluster), RunRig.ANN);
        putProgram("");
        poll();
        assertThat(readRun().conditions().list()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "CLOSED_GATE", mode = EnumSource.Mode.EXCLUDE)
    void warningsComeAndGoWhileARunRestsButNoTaskActs(Cause cause) {
        begin(Work.REBUILD);
        interrupt(cause);
        List<Position> actedAt = new ArrayList<>();
        rig.tasks.add((position, context) -> actedAt.add(position));
        poll();
        Run resting = readRun();
        addWarningWatcher(() -> {});

        assertThat(observeAfter(Duration.ZERO)).as("directly after a poll").isEmpty();
        assertThat(observeAfter(Duration.ofMinutes(1))).hasSize(1);
        assertThat(notes.open(rig.run).find(OBSERVER)).isPresent();
        rig.watchers.clear();
        assertThat(observeAfter(Duration.ofMinutes(1))).isEmpty();
        observeAfter(Duration.ofMinutes(1));

        assertThat(actedAt).isEmpty();
        assertThat(readRun())
                .returns(resting.state(), Run::state)
                .returns(resting.changedAt(), Run::changedAt)
                .returns(resting.epoch() + 2, Run::epoch);
    }

    @Test
    void noTaskActsBesideAWatchOutsideTheWindows() {
        begin(Work.QUIET_TIME);
        interrupt(Cause.WINDOW);
        List<Position> actedAt = new ArrayList<>();
        rig.tasks.add((position, context) -> actedAt.add(position));

        assertThat(poll()).isEqualTo(PollMode.WATCH);
        assertThat(actedAt).isEmpty();
    }

    @Test
    void anObservationThatAResumptionHasOvertakenIsDiscarded() {
        begin(Work.REBUILD);
        interrupt(Cause.RUN_PAUSE);
        poll();
        addWarningWatcher(() -> rig.sendCommand(runs -> runs.resume(rig.run, RunRig.ANN)));

        assertThat(observeAfter(Duration.ofMinutes(1))).isEmpty();
        assertThat(rig.state()).isInstanceOf(RunState.Running.class);
        assertThat(notes.open(rig.run).find(OBSERVER)).isEmpty();
    }

    @Test
    void aPauseCanBeWithdrawnWhileTheStepWindsDown() {
        begin(Work.LEADER_TRIAL);
        interrupt(Cause.RUN_PAUSE);
        poll();

        rig.sendCommand(runs -> runs.resume(rig.run, RunRig.ANN));

        assertThat(poll()).isEqualTo(PollMode.PROCEED);
    }

    @Test
    void aTrialThatTheLastReleaseWasAskedToFinishIsFinished() {
        record OldTrial(Instant finishUntil) {}
        begin(Work.LEADER_TRIAL);
        rig.scripts.hasWorkInFlight = false;
        interrupt(Cause.HEALTH_CHECK);
        poll();
        JsonNotes old = notes.open(rig.run);
        old.put(new NoteKey<>("client-trial/" + step.id(), OldTrial.class), new OldTrial(rig.clock.instant()));
        rig.sendCommand(runs -> notes.save(rig.run, old));

        assertThat(List.of(poll(), poll())).containsExactly(PollMode.WIND_DOWN, PollMode.OBSERVE);
    }

    private void begin(Work work) {
        List<PlannedStep> steps = listSteps(work);
        step = steps.get(0);
        rig = rigs.startRun(name -> {
            cluster = name;
            return RunRig.plan(name, steps);
        });

        rig.scripts.hasWorkInFlight = true;
        assertThat(poll()).isEqualTo(PollMode.PROCEED);
    }

    private static List<PlannedStep> listSteps(Work work) {
        return switch (work) {
            case LEADER_TRIAL ->
                planOnly(new KafkaStep.MovePartitions(List.of(1), List.of(2), false, 1, Optional.empty()));
            case QUIET_TIME -> planOnly(new CassandraStep.ProveNoClients("old", Duration.ofHours(25)));
            case DOWNTIME ->
                MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move()).steps().stream()
                        .dropWhile(planned -> !planned.id().word().equals("stop-consumers"))
                        .toList();
            case APPLICATION ->
                planOnly(new TwoClusterStep.MoveApplications(
                        "old",
                        "new",
                        Optional.empty(),
                        TwoClusterStep.MoveApplications.Scope.ALL,
                        TopicSelection.ALL,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
            case REBUILD ->
                planOnly(new CassandraStep.RebuildDatacenter(
                        "new", "old", List.of("shop"), 1, Optional.empty(), Optional.empty()));
        };
    }

    private static List<PlannedStep> planOnly(Step only) {
        return List.of(RunRig.step("010-" + only.tag(), only, Undo.none("It is a test.")));
    }

    private void interrupt(Cause cause) {
        switch (cause) {
            case HOLD ->
                holds.setHold(HoldScope.parse("cluster:" + cluster), "incident", Optional.empty(), false, RunRig.ANN);
            case HEALTH_CHECK ->
                putProgram("healthChecks: [{name: unanswered, select: 'name=" + cluster + "', query: up}]");
            case WINDOW -> putProgram("freezes: [{name: now, from: 2020-01-01, to: 2099-01-01}]");
            case CLOSED_GATE -> rig.proofs.add(new ScriptedProof(() -> Optional.of(RunRig.waitingOutcome())));
            case WAVE_PAUSE -> rig.sendCommand(runs -> runs.pauseWithWave(rig.run, RunRig.ANN));
            case RUN_PAUSE -> rig.sendCommand(runs -> runs.pause(rig.run, RunRig.ANN));
        }
    }

    private void addWarningWatcher(Runnable meanwhile) {
        rig.watchers.add(new RunWatcher() {
            @Override
            public Optional<Outcome> watch(Position position, StepContext context) {
                context.notes().put(OBSERVER, Actor.CONVOY);
                meanwhile.run();
                return Optional.of(Outcome.NeedsOperator.of(
                        CassandraCode.REPAIRS_PAUSED_TOO_LONG, "Too long", List.of(), Duration.ZERO));
            }
        });
    }

    private List<Condition> observeAfter(Duration time) {
        rig.clock.advance(time);
        rig.observe();
        return readRun().conditions().listFrom(RunConditions.Source.WATCHERS);
    }

    private Run readRun() {
        return RunRig.inTransaction(() -> rig.runs.find(rig.run)).orElseThrow();
    }

    private void putProgram(String rule) {
        ProgramCalls.putProgram("waves: [{name: pilot, clusters: [" + cluster + "]}]\n" + rule)
                .then()
                .statusCode(200);
    }

    /** Polls the unfinished step, and returns the mode as its handler experiences it. */
    private PollMode poll() {
        rig.scripts.scriptOutcomes(
                step.apply() instanceof GeneralStep.Gate gate
                        ? gate.question()
                        : step.apply().tag(),
                RunRig.waitingOutcome());
        rig.scripts.calls().clear();
        rig.pollOnce();
        if (rig.scripts.calls().isEmpty()) {
            return PollMode.OBSERVE;
        }
        if (rig.scripts.lastContext().windDown().isOnlyWatching()) {
            return PollMode.WATCH;
        }
        return rig.scripts.lastContext().windDown().isRequested() ? PollMode.WIND_DOWN : PollMode.PROCEED;
    }
}
