package io.convoy.engine.k8ssandra.operators;

import io.convoy.common.base.ClusterName;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.lease.LeaseKind;
import io.convoy.migration.execution.lease.LeaseKind.Held;
import io.convoy.migration.execution.run.Position;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/**
 * Keeps a Kubernetes operator paused while a run needs that, and resumes it when no run does. The background job that
 * maintains a run's temporary settings (leases) calls this class.
 */
@Singleton
class OperatorPauseLeases implements LeaseKind<OperatorPause> {

    private static final Logger LOG = Logger.getLogger(OperatorPauseLeases.class);

    private final PauseLedger ledger;
    private final OperatorPauseManager pauseManager;
    private final KubernetesClients kubernetesClients;

    OperatorPauseLeases(PauseLedger ledger, OperatorPauseManager pauseManager, KubernetesClients kubernetesClients) {
        this.ledger = ledger;
        this.pauseManager = pauseManager;
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Job job() {
        return Job.PAUSED_OPERATORS;
    }

    @Override
    public List<ClusterName> listClusters() {
        return ledger.listAllPauses().stream()
                .map(OperatorPause::cluster)
                .distinct()
                .toList();
    }

    /** Returns the cluster's stored pauses, each with the run that holds it and a description for the log. */
    @Override
    public List<Held<OperatorPause>> read(ClusterName cluster) {
        return ledger.listAllPauses().stream()
                .filter(pause -> pause.cluster().equals(cluster))
                .map(pause -> new Held<>(
                        Optional.of(pause.run()),
                        "the paused operator " + pause.operator() + " (original replicas: " + pause.originalReplicas()
                                + ")",
                        pause))
                .toList();
    }

    @Override
    public boolean isNeededWhileHeldUp(OperatorPause pause, Position position) {
        return !DecommissionPause.listOperators(position).contains(pause.operator());
    }

    /** Pauses the operator again if another tool has ended the pause, and logs a warning. */
    @Override
    public void apply(Cluster cluster, OperatorPause pause, Optional<Position> position) {
        pauseManager
                .enforcePause(
                        KubernetesSides.of(cluster, kubernetesClients)
                                .source()
                                .apiAt(pause.operator().place()),
                        pause)
                .ifPresent(change -> LOG.warnf(
                        "%s while cluster %s is moving, and is paused again. Find out what changed it: Argo CD and Flux do"
                                + " so unless their automatic sync is off",
                        change, pause.cluster()));
    }

    /**
     * Ends the run's pause, which resumes the operator unless another run needs it paused. Returns the reason if the
     * pause could not be ended yet.
     */
    @Override
    public Optional<String> restore(Cluster cluster, OperatorPause pause, BooleanSupplier isStillAbandoned) {
        OperatorPauseManager.ScalingStatus result = pauseManager.resumeOperator(
                KubernetesSides.of(cluster, kubernetesClients)
                        .source()
                        .apiAt(pause.operator().place()),
                pause.operator(),
                pause.run());
        return ledger.findPauses(pause.deploymentUid()).contains(pause)
                ? Optional.of(result.description())
                : Optional.empty();
    }
}
