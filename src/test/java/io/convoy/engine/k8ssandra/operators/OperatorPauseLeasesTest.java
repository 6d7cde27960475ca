package io.convoy.engine.k8ssandra.operators;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesApi;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.lease.LeaseHolders;
import io.convoy.migration.execution.lease.LeaseReconciler;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OperatorPauseLeasesTest {

    private static final Operator OPERATOR = new Operator("k8ssandra-operator", "k8ssandra-operator");
    private static final ClusterName ORDERS = new ClusterName("orders");
    private static final ClusterName CLICKS = new ClusterName("clicks");

    private final RunId first = new RunId(new UUID(0, 1));
    private final RunId second = new RunId(new UUID(0, 2));
    private final InMemoryKubernetesApi kubernetes = InMemoryKubernetesApi.loadFrom("old-side.yaml");
    private final InMemoryPauseLedger ledger = new InMemoryPauseLedger();
    private final OperatorPauseManager pauseManager = new OperatorPauseManager(ledger);

    @Test
    void anOperatorIsRestoredToItsOriginalReplicaCount() {
        assertThat(pauseManager
                        .pauseOperator(kubernetes, OPERATOR, first, ORDERS)
                        .isComplete())
                .isFalse();
        assertThat(replicas()).isZero();
        assertThat(pauseManager
                        .pauseOperator(kubernetes, OPERATOR, first, ORDERS)
                        .isComplete())
                .isTrue();

        pauseManager.resumeOperator(kubernetes, OPERATOR, first);

        assertThat(replicas()).isEqualTo(2);
        assertThat(ledger.listAllPauses()).isEmpty();
    }

    @Test
    void anOperatorStaysPausedUntilTheLastRunThatNeedsItHasEnded() {
        pauseManager.pauseOperator(kubernetes, OPERATOR, first, ORDERS);
        pauseManager.pauseOperator(kubernetes, OPERATOR, second, CLICKS);

        assertThat(pauseManager.resumeOperator(kubernetes, OPERATOR, first).description())
                .contains("stays paused for clicks");
        assertThat(replicas()).isZero();

        pauseManager.resumeOperator(kubernetes, OPERATOR, second);
        assertThat(replicas()).isEqualTo(2);
    }

    /** Convoy has died after it had written down what it was going to do, and before or after it did so. */
    @Test
    void theReplicaCountSurvivesACrash() {
        pauseManager.pauseOperator(kubernetes, OPERATOR, first, ORDERS);
        scale(2);

        pauseManager.pauseOperator(kubernetes, OPERATOR, first, ORDERS);
        assertThat(replicas()).isZero();

        pauseManager.resumeOperator(kubernetes, OPERATOR, first);
        pauseManager.resumeOperator(kubernetes, OPERATOR, first);
        assertThat(replicas()).isEqualTo(2);
    }

    @Test
    void anExternalScaleUpIsRevertedAndReported() {
        pauseManager.pauseOperator(kubernetes, OPERATOR, first, ORDERS);
        OperatorPause pause = ledger.listAllPauses().get(0);
        assertThat(pauseManager.enforcePause(kubernetes, pause)).isEmpty();

        scale(1);
        assertThat(pauseManager.enforcePause(kubernetes, pause))
                .hasValueSatisfying(words -> assertThat(words).contains("scaled to 1 replica"));
        assertThat(replicas()).isZero();

        pauseManager.resumeOperator(kubernetes, OPERATOR, first);
        assertThat(pauseManager.enforcePause(kubernetes, pause))
                .as("no run needs the pause any more")
                .isEmpty();
        assertThat(replicas()).isEqualTo(2);
    }

    @Test
    void theLeaseKeepsAnOperatorPausedForAnIdleRunAndRestoresItAfterTheRunHasEnded() {
        OperatorPauseLeases leases = new OperatorPauseLeases(ledger, pauseManager, access -> kubernetes);
        pauseManager.pauseOperator(kubernetes, OPERATOR, first, ORDERS);
        scale(1);

        reconcile(leases, new RunState.Running(0).paused("lunch"));
        assertThat(replicas()).isZero();

        reconcile(leases, new RunState.Abandoned("given up"));
        assertThat(replicas()).isEqualTo(2);
        assertThat(ledger.listAllPauses()).isEmpty();
    }

    private static void reconcile(OperatorPauseLeases leases, RunState state) {
        new LeaseReconciler(run -> Optional.of(new LeaseHolders.Holder(state, Optional.empty())))
                .reconcile(leases, InMemoryKubernetesClients.orders());
    }

    private void scale(int replicas) {
        kubernetes.changeResource(
                ResourceKind.DEPLOYMENT,
                OPERATOR.namespace(),
                OPERATOR.deployment(),
                Map.of("spec", Map.of("replicas", replicas)));
    }

    @Test
    void anOperatorCountsAsPausedOnlyWhenItsPodsAreGone() {
        kubernetes.changeResource(
                ResourceKind.DEPLOYMENT,
                OPERATOR.namespace(),
                OPERATOR.deployment(),
                Map.of("status", Map.of("replicas", 1)));
        pauseManager.pauseOperator(kubernetes, OPERATOR, first, ORDERS);

        assertThat(pauseManager
                        .pauseOperator(kubernetes, OPERATOR, first, ORDERS)
                        .isComplete())
                .isFalse();
    }

    private int replicas() {
        return kubernetes
                .find(ResourceKind.DEPLOYMENT, OPERATOR.namespace(), OPERATOR.deployment())
                .orElseThrow()
                .intAt("spec", "replicas")
                .orElse(-1);
    }
}
