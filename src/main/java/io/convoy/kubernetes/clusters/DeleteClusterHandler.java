package io.convoy.kubernetes.clusters;

import io.convoy.execution.notes.BegunDeletion;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.DeleteCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Deletes the new K8ssandraCluster and waits until its operators have removed it and its datacenters. */
@Singleton
final class DeleteClusterHandler implements StatelessHandler<DeleteCluster> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

    private final KubernetesClusters clusters;

    DeleteClusterHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<DeleteCluster> stepType() {
        return DeleteCluster.class;
    }

    @Override
    public Outcome advance(DeleteCluster step, StepContext context) {
        return PatientLook.patiently(() -> {
            Sides.Side side = Sides.of(context.cluster(), clusters).fresh();
            List<Resource> left = left(step.name(), side);
            if (left.isEmpty()) {
                return Outcome.done("Nothing is left of the K8ssandraCluster " + step.name());
            }
            left.stream()
                    .filter(resource -> resource.text("kind").equals(java.util.Optional.of("K8ssandraCluster")))
                    .filter(resource -> !resource.isBeingDeleted())
                    .forEach(resource -> side.api()
                            .delete(ResourceKind.K8SSANDRA_CLUSTER, side.at().namespace(), step.name()));
            BegunDeletion.save(context.notes(), context.step(), context.now());
            return Outcome.waiting(
                    "Deleting " + step.name() + ": "
                            + String.join(
                                    ", ",
                                    left.stream()
                                            .map(resource ->
                                                    resource.text("kind").orElse("") + " " + resource.name())
                                            .toList())
                            + " still there. Its operators have to run for that",
                    LOOK_AGAIN);
        });
    }

    private static List<Resource> left(String name, Sides.Side side) {
        List<Resource> datacenters = side.api()
                .list(
                        ResourceKind.CASSANDRA_DATACENTER,
                        side.at().namespace(),
                        Map.of(K8ssandraCluster.CLUSTER_LABEL, name));
        return Stream.concat(side.find(ResourceKind.K8SSANDRA_CLUSTER, name).stream(), datacenters.stream())
                .toList();
    }
}
