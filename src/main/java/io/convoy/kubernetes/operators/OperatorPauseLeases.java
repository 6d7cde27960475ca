package io.convoy.kubernetes.operators;

import io.convoy.base.ClusterName;
import io.convoy.execution.lease.LeaseKind;
import io.convoy.execution.lease.LeaseKind.Held;
import io.convoy.execution.run.Position;
import io.convoy.inventory.model.Cluster;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.Sides;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jboss.logging.Logger;

/** Paused operators as leases. */
@Singleton
class OperatorPauseLeases implements LeaseKind<OperatorPause> {

    private static final Logger LOG = Logger.getLogger(OperatorPauseLeases.class);

    private final PauseLedger ledger;
    private final OperatorPauses pauses;
    private final KubernetesClusters clusters;

    OperatorPauseLeases(PauseLedger ledger, OperatorPauses pauses, KubernetesClusters clusters) {
        this.ledger = ledger;
        this.pauses = pauses;
        this.clusters = clusters;
    }

    @Override
    public Job job() {
        return Job.PAUSED_OPERATORS;
    }

    @Override
    public List<ClusterName> listClusters() {
        return ledger.all().stream().map(OperatorPause::cluster).distinct().toList();
    }

    @Override
    public List<Held<OperatorPause>> read(ClusterName cluster) {
        return ledger.all().stream()
                .filter(pause -> pause.cluster().equals(cluster))
                .map(pause -> new Held<>(
                        Optional.of(pause.run()),
                        "the paused operator " + pause.operator() + " (original replicas: " + pause.replicas() + ")",
                        pause))
                .toList();
    }

    @Override
    public void apply(Cluster cluster, OperatorPause pause, Optional<Position> position) {
        pauses.hold(Sides.of(cluster, clusters).old().api(), pause)
                .ifPresent(change -> LOG.warnf(
                        "%s while cluster %s is moving, and is paused again. Find out who did it: Argo CD and Flux do"
                                + " so by themselves until they are told to leave it alone",
                        change, pause.cluster()));
    }

    @Override
    public Optional<String> restore(Cluster cluster, OperatorPause pause, BooleanSupplier isStillAbandoned) {
        OperatorPauses.Standing result =
                pauses.resume(Sides.of(cluster, clusters).old().api(), pause.operator(), pause.run());
        return ledger.of(pause.deployment()).contains(pause) ? Optional.of(result.words()) : Optional.empty();
    }
}
