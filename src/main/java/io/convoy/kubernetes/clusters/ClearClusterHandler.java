package io.convoy.kubernetes.clusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.kubernetes.operators.OperatorPauses;
import io.convoy.plan.model.KubernetesStep.ClearCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Waits until the old side's operators have removed the K8ssandraCluster, and then deletes the volumes that an earlier
 * step had protected.
 */
@Singleton
final class ClearClusterHandler implements StatelessHandler<ClearCluster> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

    private final KubernetesClusters clusters;
    private final OperatorPauses pauses;

    ClearClusterHandler(KubernetesClusters clusters, OperatorPauses pauses) {
        this.clusters = clusters;
        this.pauses = pauses;
    }

    @Override
    public Class<ClearCluster> stepType() {
        return ClearCluster.class;
    }

    @Override
    public Outcome advance(ClearCluster step, StepContext context) {
        return PatientLook.patiently(() -> {
            Sides.Side side = Sides.of(context.cluster(), clusters).old();
            if (side.find(ResourceKind.K8SSANDRA_CLUSTER, step.name()).isPresent()) {
                return waiting(step);
            }
            List<Resource> volumes = step.datacenters().stream()
                    .flatMap(datacenter -> side
                            .api()
                            .list(
                                    ResourceKind.VOLUME_CLAIM,
                                    side.at().namespace(),
                                    Map.of(CassandraDatacenter.DATACENTER_LABEL, datacenter))
                            .stream())
                    .toList();
            volumes.stream().filter(volume -> !volume.isBeingDeleted()).forEach(volume -> side.api()
                    .delete(ResourceKind.VOLUME_CLAIM, side.at().namespace(), volume.name()));
            return volumes.isEmpty()
                    ? Outcome.done("Nothing is left of the K8ssandraCluster " + step.name() + ", and no volume of it")
                    : Outcome.waiting(
                            Plurals.format(volumes.size(), "volume") + " of " + step.name() + " are being deleted",
                            LOOK_AGAIN);
        });
    }

    private Outcome waiting(ClearCluster step) {
        List<String> others = pauses.clustersWithPauses();
        return Outcome.waiting(
                "The operators are clearing " + step.name() + " away"
                        + (others.isEmpty()
                                ? ""
                                : ". If they are those that are paused for " + String.join(", ", others)
                                        + ", this goes on when they run again"),
                LOOK_AGAIN);
    }
}
