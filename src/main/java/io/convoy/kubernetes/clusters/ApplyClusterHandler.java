package io.convoy.kubernetes.clusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.ApplyCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/**
 * Applies the new K8ssandraCluster and waits until its operators report every node as ready. Their status messages are
 * shown in the step's progress.
 */
@Singleton
final class ApplyClusterHandler implements StepHandler<ApplyCluster, ApplyClusterHandler.Applied> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

    private final KubernetesClusters clusters;

    /** The step memory, which records when the manifest was applied. */
    record Applied(Instant at) {}

    ApplyClusterHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<ApplyCluster> stepType() {
        return ApplyCluster.class;
    }

    @Override
    public Class<Applied> memoryType() {
        return Applied.class;
    }

    @Override
    public Outcome advance(ApplyCluster step, StepContext context, StepMemory<Applied> memory) {
        return PatientLook.patiently(() -> {
            Resource manifest = new Resource(step.manifest());
            Sides.Side side = Sides.of(context.cluster(), clusters).fresh();
            Optional<K8ssandraCluster> found = side.api()
                    .find(ResourceKind.K8SSANDRA_CLUSTER, manifest.namespace(), manifest.name())
                    .map(K8ssandraCluster::new);
            if (found.filter(cluster -> cluster.resource().isBeingDeleted()).isPresent()) {
                return Outcome.waiting(
                        "An earlier K8ssandraCluster " + manifest.name() + " is still being deleted", LOOK_AGAIN);
            }
            if (found.isEmpty() || memory.get().isEmpty()) {
                side.api().apply(ResourceKind.K8SSANDRA_CLUSTER, manifest);
                memory.set(new Applied(context.now()));
                return Outcome.waiting("The K8ssandraCluster " + manifest.name() + " was applied", LOOK_AGAIN);
            }
            return judge(found.get(), side);
        });
    }

    private static Outcome judge(K8ssandraCluster cluster, Sides.Side side) {
        List<Progress.Part> parts = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        int started = 0;
        int all = 0;
        for (K8ssandraDatacenter planned : cluster.datacenters()) {
            Optional<CassandraDatacenter> datacenter = side.api()
                    .find(ResourceKind.CASSANDRA_DATACENTER, planned.namespace(), planned.resourceName())
                    .map(CassandraDatacenter::new);
            Optional<String> why = datacenter
                    .map(CassandraDatacenter::missing)
                    .orElseGet(() -> Optional.of("k8ssandra-operator has not created it yet"));
            why.ifPresent(reason -> missing.add(planned.resourceName() + ": " + reason));
            List<CassandraDatacenter.PodNode> nodes =
                    datacenter.map(CassandraDatacenter::nodes).orElse(List.of());
            nodes.forEach(node -> parts.add(new Progress.Part(node.pod(), node.address(), OptionalDouble.empty())));
            started += Math.min(nodes.size(), planned.size());
            all += planned.size();
        }
        cluster.filled()
                .ifPresent(
                        datacenter -> missing.add(datacenter + ": its operator is still rebuilding it in its own way"));
        String error = cluster.error()
                .map(said -> "; k8ssandra-operator says: " + said)
                .orElse("");
        if (!missing.isEmpty()) {
            // The progress stops at 90 %, because a datacenter becomes ready some time after its last node has started.
            double fraction = 0.9 * started / Math.max(1, all);
            return new Outcome.Waiting(Progress.of(String.join("; ", missing) + error, fraction, parts), LOOK_AGAIN);
        }
        return Outcome.done(
                "The operators of " + cluster.name() + " report every datacenter as ready",
                parts.stream().map(part -> part.name() + " " + part.detail()).collect(Collectors.joining(", ")));
    }
}
