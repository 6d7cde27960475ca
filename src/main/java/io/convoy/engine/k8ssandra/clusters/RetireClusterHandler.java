package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeDeletionGuard;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Requests the deletion of the old K8ssandraCluster and its datacenters, provided that all its nodes have left the
 * ring. The old Kubernetes operators are paused at this point. When they resume, they see the deletion first and do not
 * restart the nodes.
 *
 * <p>Each CassandraDatacenter is deleted explicitly, because k8ssandra-operator, which would normally do that, may stay
 * paused for days for other migrations. cass-operator resumes at once, and would restart the nodes in the meantime.
 */
@Singleton
final class RetireClusterHandler implements StatelessHandler<RetireCluster> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final KubernetesClients kubernetesClients;
    private final NodeDeletionGuard guard;

    RetireClusterHandler(KubernetesClients kubernetesClients, NodeDeletionGuard guard) {
        this.kubernetesClients = kubernetesClients;
        this.guard = guard;
    }

    @Override
    public Outcome advance(RetireCluster step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).source();
            boolean isClusterUnmarked = side.find(ResourceKind.K8SSANDRA_CLUSTER, step.name())
                    .filter(cluster -> !cluster.isBeingDeleted())
                    .isPresent();
            List<DatacenterLocation> unmarkedDatacenters = step.locations().orElse(List.of()).stream()
                    .filter(location -> side.findDatacenter(location)
                            .filter(datacenter -> !datacenter.resource().isBeingDeleted())
                            .isPresent())
                    .toList();
            if (!isClusterUnmarked && unmarkedDatacenters.isEmpty()) {
                return Outcome.done("The old cluster " + step.name() + " is marked for deletion");
            }
            return step.nodes().entrySet().stream()
                    .map(datacenter -> new RetireNodes(
                            datacenter.getKey(), "cassandra", step.version(), withoutAddresses(datacenter.getValue())))
                    .flatMap(nodes -> guard.checkStep(nodes, context).stream())
                    .findFirst()
                    .orElseGet(() -> {
                        if (isClusterUnmarked) {
                            side.deleteCluster(step.name(), context.proof());
                        }
                        unmarkedDatacenters.forEach(location -> side.deleteDatacenter(location, context.proof()));
                        return Outcome.waiting("Asked for the deletion of " + step.name(), POLL_INTERVAL);
                    });
        });
    }

    /**
     * Drops the nodes' addresses, because a new pod may have taken an old pod's address. Without addresses,
     * {@link NodeDeletionGuard} checks whether the ring still has any member in the old datacenter.
     */
    private static List<PlannedNode> withoutAddresses(List<PlannedNode> nodes) {
        return nodes.stream()
                .map(node ->
                        new PlannedNode(node.name(), node.rack(), Optional.empty(), node.nodeSize(), node.number()))
                .toList();
    }
}
