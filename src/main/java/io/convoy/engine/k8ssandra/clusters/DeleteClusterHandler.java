package io.convoy.engine.k8ssandra.clusters;

import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.Plurals;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.condition.K8ssandraCode;
import io.convoy.migration.execution.notes.BegunDeletion;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * In a rollback, deletes the new K8ssandraCluster and waits until its Kubernetes operators have removed it and its
 * datacenters.
 *
 * <p>The handler stores a {@code BegunDeletion} marker in the run notes. The guard that protects a deletion against
 * data loss runs before every poll of this step, and the marker tells it that the nodes are expected to be down.
 */
@Singleton
final class DeleteClusterHandler implements StatelessHandler<DeleteCluster> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KubernetesClients kubernetesClients;

    DeleteClusterHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Outcome advance(DeleteCluster step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            List<Resource> remaining = listRemainingResources(step, side);
            if (remaining.isEmpty()) {
                return removeLeftovers(step, side, context.proof());
            }
            Optional<K8ssandraCluster> unmarkedCluster = remaining.stream()
                    .filter(resource -> resource.textAt("kind").equals(Optional.of("K8ssandraCluster")))
                    .filter(resource -> !resource.isBeingDeleted())
                    .map(K8ssandraCluster::new)
                    .findFirst();
            Optional<String> conflict = unmarkedCluster.flatMap(side::findNameConflict);
            if (conflict.isPresent()) {
                return new Outcome.Blocked(
                        K8ssandraCode.FOREIGN_RESOURCE,
                        conflict.get() + ", and the operator would delete it with " + step.name()
                                + ". Remove that datacenter from the spec of " + step.name(),
                        POLL_INTERVAL.multipliedBy(5));
            }
            if (unmarkedCluster.isPresent()) {
                side.deleteCluster(step.name(), context.proof());
            }
            BegunDeletion.save(context.notes(), context.step(), context.now());
            return Outcome.waiting(
                    "Deleting " + step.name() + ": "
                            + String.join(
                                    ", ",
                                    remaining.stream()
                                            .map(resource ->
                                                    resource.textAt("kind").orElse("") + " " + resource.name())
                                            .toList())
                            + " still there. Its operators have to run for that",
                    POLL_INTERVAL);
        });
    }

    /**
     * Waits until the pods are gone, and then deletes any remaining volume claims, so that a later migration does not
     * start with their data. Pods and claims outlive a CassandraDatacenter that is deleted without its finalizer, which
     * an update by k8ssandra-operator can briefly remove.
     */
    private static Outcome removeLeftovers(DeleteCluster step, KubernetesSide side, DeletionProof proof) {
        // The deleted cluster's CassandraDatacenters are gone by now. If one with the same name exists, it belongs to
        // another cluster, so its volume claims must be kept.
        List<DatacenterLocation> locations = step.locations().orElse(List.of()).stream()
                .filter(side::isDatacenterGone)
                .toList();
        int pods = locations.stream()
                .mapToInt(location -> side.listPodResources(location).size())
                .sum();
        if (pods > 0) {
            return Outcome.waiting(
                    "Deleting " + step.name() + ": " + Plurals.format(pods, "pod") + " still there", POLL_INTERVAL);
        }
        int claims = locations.stream()
                .mapToInt(location -> side.deleteVolumeClaims(location, proof))
                .sum();
        return claims > 0
                ? Outcome.waiting("Deleting " + Plurals.format(claims, "volume") + " of " + step.name(), POLL_INTERVAL)
                : Outcome.done("Nothing is left of the K8ssandraCluster " + step.name());
    }

    private static List<Resource> listRemainingResources(DeleteCluster step, KubernetesSide side) {
        Stream<Resource> datacenters = step.locations()
                .map(locations ->
                        locations.stream().map(DatacenterLocation::place).distinct())
                .orElseGet(() -> Stream.of(side.home()))
                .flatMap(place -> side
                        .apiAt(place)
                        .list(
                                ResourceKind.CASSANDRA_DATACENTER,
                                place.namespace(),
                                Map.of(K8ssandraCluster.CLUSTER_LABEL, step.name()))
                        .stream())
                .filter(datacenter -> datacenter
                        .findLabel(K8ssandraCluster.NAMESPACE_LABEL)
                        .map(side.location().namespace()::equals)
                        .orElse(true));
        return Stream.concat(side.find(ResourceKind.K8SSANDRA_CLUSTER, step.name()).stream(), datacenters)
                .toList();
    }
}
