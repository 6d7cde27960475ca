package io.convoy.migration.execution.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.TestClusters;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.lease.LeaseHolders.Holder;
import io.convoy.migration.execution.lease.LeaseKind.Held;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaseReconcilerTest {

    private static final Cluster CLUSTER = TestClusters.withTargetDatacenter("leased");
    private static final RunId RUN = RunId.random();
    private static final RunState.Running RUNNING = new RunState.Running(0);

    private final FakeKind kind = new FakeKind();
    private final Logger logger = Logger.getLogger(LeaseReconciler.class.getName());
    private final List<String> log = new ArrayList<>();
    private final Handler recorder = new Handler() {
        @Override
        public void publish(LogRecord entry) {
            log.add(entry.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };
    private Optional<Holder> holder = Optional.empty();
    private final LeaseReconciler reconciler = new LeaseReconciler(run -> holder);

    @BeforeEach
    void recordLog() {
        logger.addHandler(recorder);
    }

    @AfterEach
    void stopRecording() {
        logger.removeHandler(recorder);
    }

    @Test
    void theLeaseOfAnUnknownOrFinalRunIsRestored() {
        assertThat(reconcile()).containsExactly("restore a");
        for (RunState state :
                List.of(new RunState.Succeeded(), new RunState.RolledBack(), new RunState.Abandoned("given up"))) {
            assertThat(reconcileIn(state)).containsExactly("restore a");
        }
    }

    @Test
    void anIdleRunKeepsItsLeaseOnlyIfTheKindNeedsIt() {
        assertThat(reconcileIn(RUNNING.paused("lunch"))).containsExactly("apply a");

        kind.neededWhileIdle = false;

        assertThat(reconcileIn(RUNNING.paused("lunch"))).containsExactly("restore a");
        assertThat(reconcileIn(RUNNING.needsAttention("failed"))).containsExactly("restore a");
        assertThat(reconcileIn(RUNNING)).containsExactly("apply a");
        assertThat(reconcileIn(RUNNING.rollBack())).containsExactly("apply a");
    }

    @Test
    void aRunThatIsPastTheStepLosesItsLease() {
        ChangePlan plan = RunRig.plan(
                CLUSTER.name(),
                List.of(RunRig.step("freeze", new CassandraStep.FreezeSchema(List.of("old")), Undo.none("None."))));

        holder = Optional.of(new Holder(RUNNING, Optional.of(new Position(plan, 0, RunState.Direction.FORWARD))));
        assertThat(reconcile()).containsExactly("apply a");

        holder = Optional.of(new Holder(RUNNING, Optional.of(new Position(plan, 1, RunState.Direction.FORWARD))));
        assertThat(reconcile()).containsExactly("restore a");
    }

    @Test
    void theLeaseOfARestoredRunIsKeptButNotAppliedUntilTheRunIsCompared() {
        holder = Optional.of(new Holder(RUNNING, Optional.empty(), false, true));
        assertThat(reconcile()).isEmpty();
        assertThat(reconcileIn(RUNNING.needsAttention("failed"))).containsExactly("apply a");
        assertThat(reconcileIn(RUNNING)).containsExactly("apply a");
    }

    @Test
    void aLeaseWithoutARunIsNeverAbandoned() {
        kind.run = Optional.empty();

        assertThat(reconcile()).containsExactly("apply a");
    }

    @Test
    void aKindCanSeeThatTheRunHasResumedSinceTheDecision() {
        kind.neededWhileIdle = false;
        reconcileIn(RUNNING.paused("lunch"));
        assertThat(kind.isStillAbandoned.getAsBoolean()).isTrue();

        holder = Optional.of(new Holder(RUNNING, Optional.empty()));

        assertThat(kind.isStillAbandoned.getAsBoolean()).isFalse();
    }

    @Test
    void aLeaseThatFailsDoesNotKeepOthersFromBeingRestored() {
        kind.stored = List.of("broken", "b");

        assertThatThrownBy(this::reconcile).hasMessage("unreachable");
        assertThat(kind.calls).containsExactly("restore broken", "restore b");
    }

    @Test
    void aProblemIsRetriedButLoggedOnlyWhenItChanges() {
        kind.problem = Optional.of("node 1 is down");
        reconcile();
        assertThat(reconcile()).containsExactly("restore a");
        assertThat(log).singleElement().asString().contains("node 1 is down");

        kind.problem = Optional.of("node 2 is down");
        reconcile();

        assertThat(log).hasSize(2);
    }

    @Test
    void aMissingClusterIsLoggedOnceAndItsLeaseIsRestoredAfterAnImport() {
        reconciler.reportMissingCluster(kind, CLUSTER.name());
        reconciler.reportMissingCluster(kind, CLUSTER.name());

        assertThat(log).singleElement().asString().contains("leased", "setting a");
        assertThat(kind.calls).isEmpty();
        assertThat(reconcile()).containsExactly("restore a");
    }

    private List<String> reconcileIn(RunState state) {
        holder = Optional.of(new Holder(state, Optional.empty()));
        return reconcile();
    }

    private List<String> reconcile() {
        kind.calls.clear();
        reconciler.reconcile(kind, CLUSTER);
        return kind.calls;
    }

    private static final class FakeKind implements LeaseKind<String> {

        final List<String> calls = new ArrayList<>();
        List<String> stored = List.of("a");
        Optional<RunId> run = Optional.of(RUN);
        Optional<String> problem = Optional.empty();
        boolean neededWhileIdle = true;
        BooleanSupplier isStillAbandoned = () -> false;

        @Override
        public Job job() {
            return Job.FREEZES;
        }

        @Override
        public List<ClusterName> listClusters() {
            return List.of(CLUSTER.name());
        }

        @Override
        public List<Held<String>> read(ClusterName cluster) {
            return stored.stream()
                    .map(name -> new Held<>(run, "setting " + name, name))
                    .toList();
        }

        @Override
        public boolean isNeededAt(Position position) {
            return position.step() == 0;
        }

        @Override
        public boolean isNeededWhileIdle(Cluster cluster) {
            return neededWhileIdle;
        }

        @Override
        public void apply(Cluster cluster, String name, Optional<Position> position) {
            calls.add("apply " + name);
        }

        @Override
        public Optional<String> restore(Cluster cluster, String name, BooleanSupplier isStillAbandoned) {
            calls.add("restore " + name);
            this.isStillAbandoned = isStillAbandoned;
            if (name.equals("broken")) {
                throw new IllegalStateException("unreachable");
            }
            return problem;
        }
    }
}
