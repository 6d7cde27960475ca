package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.MirrorFailure;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class MirrorMakerReconcilerTest {

    private static final Instant NOW = Instant.parse("2026-12-17T12:00:00Z");

    private final Cluster cluster = TwoClustersTest.move().nodes().cluster();

    @Test
    void aWorkerIsRestartedWithItsPlannedConfiguration() {
        Recorder recorder = new Recorder(new ProvisionState.Present("10.0.0.1"));
        ProvisionNodes planned = MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move()).steps().stream()
                .map(PlannedStep::apply)
                .filter(ProvisionNodes.class::isInstance)
                .map(ProvisionNodes.class::cast)
                .filter(step -> step.software().equals(MirrorSettings.SOFTWARE))
                .findFirst()
                .orElseThrow();

        assertThat(newReconciler(recorder, Optional.empty()).reconcile(cluster, NOW))
                .isEmpty();

        assertThat(recorder.orders).singleElement().satisfies(order -> {
            assertThat(order.node()).isEqualTo(planned.nodes().get(0).name());
            assertThat(order.address()).isEqualTo(planned.nodes().get(0).address());
            assertThat(order.placement().datacenter()).isEqualTo(planned.datacenter());
            assertThat(order.version()).isEqualTo(planned.version());
            assertThat(order.settings())
                    .isEqualTo(NodeOrder.of(cluster, planned, planned.nodes().get(0))
                            .settings());
        });
    }

    @Test
    void theReasonForAFailedStartIsReported() {
        assertThat(tend(new ProvisionState.Underway("process started")))
                .isEqualTo("MirrorMaker dc_new-mirror is not running; Convoy starts it again: process started");
        assertThat(tend(new ProvisionState.Failed("no memory")))
                .isEqualTo("MirrorMaker dc_new-mirror is not running and needs attention: no memory");
    }

    @Test
    void aWorkerWithAFailedTaskIsRestartedOnceWithinItsStartupTime() {
        Recorder recorder = new Recorder(new ProvisionState.Present("10.0.0.1"));
        MirrorFailure failure =
                new MirrorFailure("MirrorSourceConnector-0", "", "ProducerFencedException: fenced", NOW);
        MirrorMakerReconciler reconciler = newReconciler(recorder, Optional.of(failure));

        assertThat(reconciler.reconcile(cluster, NOW).map(MirrorMakerReconciler.MirrorProblem::detail))
                .contains("MirrorMaker's MirrorSourceConnector-0 has failed: ProducerFencedException: fenced."
                        + " Convoy restarts MirrorMaker every 2 min until it works");
        reconciler.reconcile(cluster, NOW.plusSeconds(119));
        assertThat(recorder.stopped).hasSize(1);

        reconciler.reconcile(cluster, NOW.plusSeconds(120));
        assertThat(recorder.stopped).hasSize(2);
    }

    @Test
    void aWorkerThatHangsInItsShutdownIsStoppedUntilItHasEnded() {
        Recorder recorder = new Recorder(new ProvisionState.Present("10.0.0.1"), 3);
        MirrorMakerReconciler reconciler =
                newReconciler(recorder, Optional.of(new MirrorFailure("task", "", "out of memory", NOW)));
        reconciler.reconcile(cluster, NOW);
        recorder.orders.clear();

        reconciler.reconcile(cluster, NOW.plusSeconds(1));
        assertThat(reconciler
                        .reconcile(cluster, NOW.plusSeconds(2))
                        .orElseThrow()
                        .detail())
                .endsWith("shutting down");
        assertThat(recorder.orders).as("starts during the shutdown").isEmpty();

        reconciler.reconcile(cluster, NOW.plusSeconds(3));
        reconciler.reconcile(cluster, NOW.plusSeconds(4));
        assertThat(recorder.stopped).hasSize(4);
        assertThat(recorder.orders).hasSize(2);
    }

    @Test
    void aSlowStartingWorkerIsNotRestartedForAnEarlierFailure() {
        Recorder recorder = new Recorder(new ProvisionState.Present("10.0.0.1"));
        MirrorFailure old = new MirrorFailure("MirrorSourceConnector-0", "", "out of memory", NOW.minusSeconds(60));
        MirrorMakerReconciler reconciler = newReconciler(recorder, Optional.of(old));

        reconciler.reconcile(cluster, NOW);
        reconciler.reconcile(cluster, NOW.plusSeconds(599));
        assertThat(recorder.stopped).hasSize(1);

        reconciler.reconcile(cluster, NOW.plusSeconds(600));
        assertThat(recorder.stopped).hasSize(2);
    }

    @Test
    void aFailureDuringTheShutdownDoesNotStopTheStartingWorker() {
        Recorder recorder = new Recorder(new ProvisionState.Present("10.0.0.1"), 1);
        MirrorMakerReconciler reconciler =
                newReconciler(recorder, Optional.of(new MirrorFailure("task", "", "fenced", NOW.plusSeconds(1))));
        reconciler.reconcile(cluster, NOW);
        reconciler.reconcile(cluster, NOW.plusSeconds(30));
        recorder.stopped.clear();

        reconciler.reconcile(cluster, NOW.plusSeconds(300));

        assertThat(recorder.stopped).isEmpty();
    }

    @Test
    void onlyTheFailedWorkerIsRestarted() {
        Cluster shared = KafkaRig.withMirrorWorkers((KafkaCluster) cluster, 3);
        String second = MirrorMakerReconciler.mirrorSettingsOf(shared)
                .workers()
                .get(1)
                .address()
                .orElseThrow();
        Recorder recorder = new Recorder(new ProvisionState.Present(second));

        newReconciler(recorder, Optional.of(new MirrorFailure("task", second + ":8083/a->b", "out of memory", NOW)))
                .reconcile(shared, NOW);

        assertThat(recorder.orders).hasSize(3);
        assertThat(recorder.stopped).extracting(NodeOrder::node).containsExactly("dc_new-mirror-2");
    }

    @Test
    void eachWorkerListensOnItsOwnAddressOnly() {
        Recorder recorder = new Recorder(new ProvisionState.Present("10.0.0.1"));

        newReconciler(recorder, Optional.empty()).reconcile(KafkaRig.withMirrorWorkers((KafkaCluster) cluster, 3), NOW);

        assertThat(recorder.orders).hasSize(3).allSatisfy(order -> assertThat(order.settings())
                .containsEntry("listeners", "http://" + order.address().orElseThrow() + ":8083"));
    }

    @Test
    void workersThatCopyTopicSettingsAreRestartedWithoutThat() {
        Recorder recorder = new Recorder(new ProvisionState.Present("10.0.0.1"));
        StepContext context = PlanPosition.at(
                        MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move()),
                        "mirror-topics",
                        Direction.FORWARD,
                        cluster,
                        JsonNotes.empty(),
                        NOW)
                .context();
        Function<String, MirrorMakerReconciler> withSync = value -> new MirrorMakerReconciler(
                any -> recorder,
                (any, now) -> Optional.empty(),
                (any, key) -> Optional.of(value),
                (any, values) -> {},
                Duration.ZERO);
        assertThat(withSync.apply("false").updateWorkers(context)).isFalse();

        assertThat(withSync.apply("").keepRunning(context)).isPresent();
        assertThat(withSync.apply("").keepRunningAtGate(context, Duration.ZERO))
                .as("A planned restart needs neither a person nor a waiver")
                .containsInstanceOf(Outcome.Waiting.class);

        assertThat(recorder.stopped).hasSize(1);
        assertThat(recorder.orders).singleElement().satisfies(order -> assertThat(order.settings())
                .containsEntry(MirrorSettings.SETTINGS_SYNC, "false"));
        assertThat(withSync.apply("false").keepRunning(context)).isEmpty();
    }

    @Test
    void withManualProvisioningTheOperatorIsAskedToStartTheWorker() {
        Recorder manual = new Recorder(new ProvisionState.ActionRequired("Start dc_new-mirror", false));

        Outcome outcome = newReconciler(manual, Optional.empty())
                .reconcile(cluster, NOW)
                .orElseThrow()
                .toOutcome(Progress.unmeasured("copying"), Duration.ofSeconds(1));

        assertThat(outcome).isInstanceOfSatisfying(Outcome.NeedsOperator.class, needs -> assertThat(
                        needs.request().instructions())
                .containsExactly("Start dc_new-mirror"));
    }

    private String tend(ProvisionState state) {
        return newReconciler(new Recorder(state), Optional.empty())
                .reconcile(cluster, NOW)
                .orElseThrow()
                .detail();
    }

    private static MirrorMakerReconciler newReconciler(Recorder recorder, Optional<MirrorFailure> failure) {
        return new MirrorMakerReconciler(
                any -> recorder,
                (any, now) -> failure.map(
                        found -> new MirrorFailureAnalyzer.Diagnosis(found, Optional.empty(), Optional.empty())),
                Duration.ofMinutes(2));
    }

    private record Recorder(ProvisionState state, int unfinishedStops, List<NodeOrder> orders, List<NodeOrder> stopped)
            implements Provisioner {

        Recorder(ProvisionState state) {
            this(state, 0);
        }

        Recorder(ProvisionState state, int unfinishedStops) {
            this(state, unfinishedStops, new ArrayList<>(), new ArrayList<>());
        }

        @Override
        public ProvisionState readState(NodeOrder order) {
            return state;
        }

        @Override
        public ProvisionState provide(NodeOrder order) {
            orders.add(order);
            return state;
        }

        @Override
        public ProvisionState stop(NodeOrder order) {
            stopped.add(order);
            return stopped.size() <= unfinishedStops
                    ? new ProvisionState.Underway("shutting down")
                    : new ProvisionState.Stopped("10.0.0.1");
        }

        @Override
        public ProvisionState retireUnchecked(NodeOrder order) {
            throw new AssertionError("The reconciler must not retire a worker");
        }
    }
}
