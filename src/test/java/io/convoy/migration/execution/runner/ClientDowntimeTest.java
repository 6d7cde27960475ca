package io.convoy.migration.execution.runner;

import static io.convoy.migration.execution.run.RunRig.ANN;
import static io.convoy.migration.execution.run.RunRig.inTransaction;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.cassandra.model.SampleTopologyBuilder;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.k8ssandra.planning.TestK8ssandraPlans;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.services.ServicePlanTest;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.DowntimeBound;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.DriftStore;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.Webhook;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.Undo;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.scheduling.service.HoldService;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drives the plans of every strategy that stops clients through the real admission, with scripted handlers. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
@SuppressWarnings("NullAway.Init") // Each test calls startRun first.
class ClientDowntimeTest {

    private final RunRig.Factory rigs;
    private final HoldService holds;
    private final DriftStore drift;

    private ChangePlan plan;
    private RunRig rig;
    private ClusterName cluster;

    ClientDowntimeTest(RunRig.Factory rigs, HoldService holds, DriftStore drift) {

        this.rigs = rigs;
        this.holds = holds;
        this.drift = drift;
    }

    @AfterEach
    void endRun() {
        removeHold();
        rig.endAndCheckHistory();
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @ParameterizedTest
    @CsvSource({
        "cassandra, stop-clients, start-clients, true",
        "k8ssandra, stop-clients, start-clients, true",
        "mirror-maker, stop-consumers, start-consumers, true",
        "mirror-maker-with-services, stop-service-cdc-orders, start-consumers, true",
        "mirror-maker-with-services, stop-service-schemas, start-service-schemas, false",
        "drain-out-with-services, stop-service-schemas, start-service-schemas, false"
    })
    void aDowntimeBeginsOnlyIfAllOfItIsAdmittedAndIsThenNotInterrupted(
            String strategy, String stopName, String startName, boolean canRollBack) {
        startRun(strategy, stopName);
        int stop = indexOf(stopName);
        int start = indexOf(startName);
        Duration expected = plan.steps().subList(stop, start + 1).stream()
                .map(PlannedStep::expected)
                .reduce(Duration.ZERO, Duration::plus);

        startFreezeAfter(expected.minusMinutes(1));
        poll(2);
        assertThat(rig.scripts.calls())
                .as("steps in a window that is too short")
                .isEmpty();

        startFreezeAfter(Duration.ofDays(1));
        setHold();
        poll(2);
        assertThat(rig.scripts.calls()).as("steps under a hold").isEmpty();

        removeHold();
        askWithoutAnswer(stop, Direction.FORWARD);
        rig.clock.advance(Duration.ofDays(2));
        setHold();
        rig.sendCommand(runs -> runs.pauseWithWave(rig.run, ANN));
        rig.sendCommand(runs -> drift.saveUnreportedDrift(
                rig.run,
                new Position(plan, stop, Direction.FORWARD),
                List.of(new Difference("node 7", "new", "no such node"))));
        poll(start - stop + 1);
        assertThat(currentIndex()).isEqualTo(start + 1);
        rig.sendCommand(runs ->
                drift.saveUnreportedDrift(rig.run, new Position(plan, start + 1, Direction.FORWARD), List.of()));
        poll(2);
        assertThat(rig.state()).isInstanceOf(RunState.Paused.class);
        assertThat(currentIndex()).isEqualTo(start + 1);

        if (canRollBack) {
            assertRollbackIsOneUnit(stop, start);
        }
    }

    private void assertRollbackIsOneUnit(int stop, int start) {
        rig.sendCommand(runs -> runs.rollBack(rig.run, ANN));
        removeHold();
        poll(1);
        setHold();
        poll(2);
        assertThat(currentIndex()).isEqualTo(start);
        assertThat(rig.listAttempts(plan.steps().get(start).id().value(), Direction.BACK))
                .isEmpty();

        removeHold();
        askWithoutAnswer(start, Direction.BACK);
        setHold();
        poll(start - stop + 3);
        assertThat(currentIndex()).isEqualTo(stop - 1);
    }

    @Test
    void aStopWhoseGateHasNeverBeenOpenIsAdmittedAgain() {
        startRun("cassandra", "stop-clients");
        rig.proofs.add(new ScriptedProof(() -> Optional.of(Outcome.waiting("Comparing", Duration.ofSeconds(5)))));
        poll(1);

        rig.proofs.clear();
        setHold();
        poll(3);

        assertThat(rig.scripts.calls()).isEmpty();
    }

    @Test
    void aPauseOfTheWaveIsWithdrawnByItsResumptionButAPauseOfTheRunAppliesAtOnce() {
        startRun("cassandra", "stop-clients");
        askWithoutAnswer(indexOf("stop-clients"), Direction.FORWARD);
        rig.sendCommand(runs -> runs.pauseWithWave(rig.run, ANN));
        rig.sendCommand(runs -> runs.resumeWithWave(rig.run, ANN));
        assertThat(inTransaction(() -> rig.store.findRequest(rig.run))).isEmpty();

        rig.sendCommand(runs -> runs.pause(rig.run, ANN));
        rig.sendCommand(runs -> runs.pauseWithWave(rig.run, ANN));
        poll(1);

        assertThat(rig.state()).isInstanceOf(RunState.Paused.class);
    }

    @Test
    void aGateWhoseProofsAreNotCheckedUnderAHoldWithdrawsItsQuestion() {
        startRun("cassandra-without-transactions", "cutover");
        askWithoutAnswer(currentIndex(), Direction.FORWARD);
        assertThat(isAsking()).isTrue();

        setHold();
        poll(1);
        assertThat(isAsking()).isFalse();

        removeHold();
        askWithoutAnswer(currentIndex(), Direction.FORWARD);
        assertThat(isAsking()).isTrue();
    }

    @Test
    void stoppingAServiceWhoseSuccessorRunsIsNoDowntime() {
        startRun("drain-out-with-services", "stop-service-cdc-orders");

        assertThat(ClientDowntime.findAt(plan.steps(), currentIndex())).isEmpty();
    }

    @Test
    void aCancelledDowntimeReturnsItsClientsUnderAHoldAndIsThenAdmittedAndProvenAgain() {
        cancelDowntime();
        setHold();
        askWithoutAnswer(currentIndex(), Direction.BACK);
        StepContext returning = rig.scripts.lastContext();
        assertThat(returning.confirmation()).isEmpty();
        assertThat(inTransaction(() -> returning.toWebhookCall("")))
                .extracting("direction", "repetition")
                .containsExactly("back", 1);
        assertThat(isAsking()).as("the question for the stop").isFalse();

        answer("stop-clients");
        poll(1);
        rig.scripts.calls().clear();
        poll(3);
        assertThat(rig.scripts.calls()).isEmpty();

        removeHold();
        poll(2);
        assertThat(rig.scripts.lastContext().confirmation()).isEmpty();
        assertThat(inTransaction(() -> rig.scripts.lastContext().toWebhookCall("")))
                .extracting("direction", "repetition")
                .containsExactly("forward", 1);
        poll(5);
        assertThat(rig.scripts.calls()).hasSize(6);
        assertThat(currentIndex()).isEqualTo(indexOf("start-clients") + 1);
    }

    @Test
    void aRollbackDoesNotStopClientsThatHaveReturned() {
        cancelDowntime();
        poll(1);
        rig.sendCommand(runs -> runs.rollBack(rig.run, ANN));
        poll(1);

        assertThat(rig.state()).isEqualTo(new RunState.RollingBack(indexOf("stop-clients")));
    }

    @Test
    void anAnswerToTheStartGateEndsTheReturn() {
        cancelDowntime();
        rig.scripts.calls().clear();
        answer("start-clients");
        poll(3);

        assertThat(rig.scripts.calls()).singleElement().asString().endsWith("stopped?");
    }

    @Test
    void aDowntimeIsNotCancelledOnceItsStartGateHasBeenOpen() {
        reachStartGate();
        askWithoutAnswer(currentIndex(), Direction.FORWARD);
        rig.proofs.add(new ScriptedProof(() -> Optional.of(RunRig.waitingOutcome())));
        poll(2);

        assertThat(currentIndex()).isEqualTo(indexOf("start-clients"));
    }

    @ParameterizedTest
    @CsvSource({"false, stop-clients", "true, start-clients"})
    void aFaultAfterAStartWebhooksOpeningCancelsTheDowntimeUnlessALostPollMayHaveCalledIt(
            boolean losesPoll, String nextStep) {
        startRun("webhooks", "stop-clients");
        poll(1);
        rig.bounds.add(new ExceededBound());
        poll(1);
        assertThat(rig.state().reason()).contains("The gate opens");
        if (losesPoll) {
            assertThat(rig.ledger.claim(rig.runLease(), rig.clock.instant())).isPresent();
        }

        rig.proofs.add(new ScriptedProof(() -> Optional.of(RunRig.waitingOutcome())));
        poll(1);

        assertThat(currentIndex()).isEqualTo(indexOf(nextStep));
    }

    private static PlannedStep planWebhook(String id) {
        Step call = new Webhook(new SecretReference("env:HOOK"), Optional.empty(), id);
        return RunRig.step(id, call, Undo.by(call, "It is a test."));
    }

    private void reachStartGate() {
        startRun("cassandra", "stop-clients");
        answer("stop-clients");
        poll(5);
        rig.bounds.add(new ExceededBound());
    }

    private void cancelDowntime() {
        reachStartGate();
        rig.proofs.add(0, new ScriptedProof(() -> Optional.of(RunRig.waitingOutcome())));
        poll(1);
        rig.proofs.remove(0);
        rig.clock.advance(Duration.ofSeconds(1));
        assertThat(currentIndex()).isEqualTo(indexOf("stop-clients"));
    }

    private void answer(String step) {
        rig.sendCommand(runs ->
                runs.confirmStep(rig.run, plan.steps().get(indexOf(step)).id(), "done", ANN));
    }

    /** Cancels a downtime whenever it is asked. */
    private static final class ExceededBound implements DowntimeBound {
        @Override
        public String name() {
            return "bound";
        }

        @Override
        public boolean areClientsStopping(ClientGate gate, StepContext context) {
            return false;
        }

        @Override
        public Optional<String> decideCancellation(Position position, StepContext context, Outcome outcome) {
            return Optional.of("A pass is due");
        }
    }

    private static ChangePlan buildPlan(String strategy) {
        Topology ring = SampleTopologyBuilder.healthy()
                .withRequestRates(Map.of("127.0.1.1", Map.of("CASWrite", 1L)))
                .build();
        return switch (strategy) {
            case "cassandra" ->
                new AddDatacenterPlanBuilder(TestClusters.POLICY)
                        .buildPlan("fleet", TestClusters.orders(), Optional.of(ring));
            case "cassandra-without-transactions" ->
                new AddDatacenterPlanBuilder(TestClusters.POLICY)
                        .buildPlan("fleet", TestClusters.orders(), Optional.of(TestClusters.ring()));
            case "webhooks" ->
                RunRig.plan(
                        new ClusterName("orders"),
                        List.of(planWebhook("010-stop-clients"), planWebhook("020-start-clients")));
            case "k8ssandra" -> TestK8ssandraPlans.plan(ring);
            case "mirror-maker" -> MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move());
            case "mirror-maker-with-services" ->
                MirrorMakerPlanBuilder.build("fleet", ServicePlanTest.withConnectAndRegistry());
            case "drain-out-with-services" ->
                DrainOutPlanBuilder.build("fleet", ServicePlanTest.withConnectAndRegistry());
            default -> throw new IllegalArgumentException(strategy);
        };
    }

    private void startRun(String strategy, String firstStep) {
        plan = buildPlan(strategy);
        rig = rigs.startRun(name -> {
            cluster = name;
            return plan;
        });

        inTransaction(() -> rig.store.writeState(
                rig.store.findRun(rig.run).orElseThrow(),
                new RunState.Running(indexOf(firstStep)),
                rig.clock.instant()));
    }

    /** Polls a gate once, so that it makes its request and waits. */
    private void askWithoutAnswer(int index, Direction direction) {
        Step step = direction.selectStep(plan.steps().get(index)).orElseThrow();
        String name = step instanceof Gate gate ? gate.question() : step.tag();
        rig.scripts.scriptOutcomes(
                name, new Outcome.Blocked(RunCode.ANSWER_AWAITED, "Waits for the clients", Duration.ofMinutes(1)));
        poll(1);
        assertThat(rig.scripts.calls()).endsWith(name);
    }

    private void startFreezeAfter(Duration delay) {
        LocalDateTime from = LocalDateTime.ofInstant(rig.clock.instant().plus(delay), ZoneOffset.UTC)
                .truncatedTo(ChronoUnit.MINUTES);
        ProgramCalls.putProgram("waves: [{name: pilot, clusters: [" + cluster + "]}]\n"
                        + "freezes: [{name: peak, timeZone: UTC, from: '" + from + "', to: '" + from.plusDays(30)
                        + "'}]")
                .then()
                .statusCode(200);
    }

    private void setHold() {
        holds.setHold(HoldScope.parse("cluster:" + cluster), "incident", Optional.empty(), false, ANN);
    }

    private void removeHold() {
        holds.removeHold(HoldScope.parse("cluster:" + cluster), ANN);
    }

    private void poll(int times) {
        IntStream.range(0, times).forEach(ignored -> rig.pollOnce());
    }

    private boolean isAsking() {
        return inTransaction(
                () -> rig.runs.isAwaitingAnswer(rig.runs.find(rig.run).orElseThrow()));
    }

    private int currentIndex() {
        return ((RunState.Active) rig.state()).step();
    }

    private int indexOf(String name) {
        return plan.steps().stream().map(step -> step.id().word()).toList().indexOf(name);
    }
}
