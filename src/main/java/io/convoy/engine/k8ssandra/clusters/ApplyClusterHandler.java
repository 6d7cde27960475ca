package io.convoy.engine.k8ssandra.clusters;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.model.SecretMask;
import io.convoy.engine.k8ssandra.planning.ManifestSecrets;
import io.convoy.engine.k8ssandra.planning.PodSeeds;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;

/**
 * Applies the new K8ssandraCluster and waits until k8ssandra-operator and cass-operator report every node as ready.
 * Their status messages are shown in the step's progress.
 */
@Singleton
final class ApplyClusterHandler implements StepHandler<ApplyCluster, ApplyClusterHandler.AppliedManifest> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    private final KubernetesClients kubernetesClients;

    /** Records, between the step's polls, when the manifest was applied, so that it is not applied again. */
    record AppliedManifest(Instant at) {}

    ApplyClusterHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    @NeedsNoProof("It creates the new cluster from the approved manifest, before any data is copied.")
    public Outcome advance(ApplyCluster step, StepContext context, StepMemory<AppliedManifest> memory) {
        return ApiErrorPolicy.runPoll(() -> {
            Resource manifest = new Resource(step.manifest());
            KubernetesSides sides = KubernetesSides.of(context.cluster(), kubernetesClients);
            KubernetesSide side = sides.target();
            Optional<K8ssandraCluster> existing = side.api()
                    .find(ResourceKind.K8SSANDRA_CLUSTER, manifest.namespace(), manifest.name())
                    .map(K8ssandraCluster::new);
            if (existing.filter(cluster -> cluster.resource().isBeingDeleted()).isPresent()) {
                return Outcome.waiting(
                        "An earlier K8ssandraCluster " + manifest.name() + " is still being deleted", POLL_INTERVAL);
            }
            Optional<String> conflict =
                    existing.isEmpty() ? findConflict(new K8ssandraCluster(manifest), side) : Optional.empty();
            if (conflict.isPresent()) {
                return Outcome.giveUp(
                        conflict.get()
                                + ". Roll back, choose another 'resource' in target.access.kubernetes.datacenters, and plan again");
            }
            if (existing.isEmpty() || memory.get().isEmpty()) {
                Resource resolved = sides.sourceIfAny()
                        .map(source -> PodSeeds.refresh(
                                ManifestSecrets.resolve(manifest, context.cluster(), source),
                                context.cluster(),
                                source))
                        .orElse(manifest);
                List<String> missing = SecretMask.listMaskedPaths(resolved);
                if (!missing.isEmpty()) {
                    return new Outcome.Blocked(
                            RunCode.PREFLIGHT_BLOCKED,
                            "The old resource or the template no longer has the secrets that the plan masks in "
                                    + String.join(", ", missing) + ". Undo that change, or roll back and plan again",
                            BLOCKED_POLL_INTERVAL);
                }
                side.api().apply(ResourceKind.K8SSANDRA_CLUSTER, resolved);
                memory.set(new AppliedManifest(context.now()));
                return Outcome.waiting("The K8ssandraCluster " + manifest.name() + " was applied", POLL_INTERVAL);
            }
            return checkReadiness(existing.get(), side);
        });
    }

    /**
     * Checks that no other cluster uses the resource name of one of the new datacenters. Planning checked this too, but
     * a concurrent migration may have taken a name since.
     */
    private static Optional<String> findConflict(K8ssandraCluster cluster, KubernetesSide side) {
        return side.findNameConflict(cluster)
                .or(
                        () -> cluster.findSharedDatacenter(side
                                .api()
                                .listIfPossible(
                                        ResourceKind.K8SSANDRA_CLUSTER,
                                        side.location().namespace(),
                                        Map.of())
                                .stream()
                                .map(K8ssandraCluster::new)
                                .toList()));
    }

    private static Outcome checkReadiness(K8ssandraCluster cluster, KubernetesSide side) {
        List<Progress.Part> parts = new ArrayList<>();
        List<String> pendingReasons = new ArrayList<>();
        int startedNodes = 0;
        int totalNodes = 0;
        for (K8ssandraDatacenter planned : cluster.datacenters()) {
            Optional<CassandraDatacenter> datacenter = side.apiOf(planned)
                    .find(ResourceKind.CASSANDRA_DATACENTER, planned.namespace(), planned.resourceName())
                    .map(CassandraDatacenter::new);
            Optional<String> pendingReason = datacenter
                    .map(CassandraDatacenter::findNotReadyReason)
                    .orElseGet(() -> Optional.of("k8ssandra-operator has not created it yet"));
            pendingReason.ifPresent(reason -> pendingReasons.add(planned.resourceName() + ": " + reason));
            List<CassandraDatacenter.PodNode> nodes = datacenter.isPresent() ? side.listPods(planned) : List.of();
            nodes.forEach(node -> parts.add(new Progress.Part(node.pod(), node.address(), OptionalDouble.empty())));
            startedNodes += Math.min(nodes.size(), planned.size());
            totalNodes += planned.size();
        }
        cluster.rebuildingDatacenter()
                .ifPresent(datacenter ->
                        pendingReasons.add(datacenter + ": its operator is still running its own rebuild"));
        String error = cluster.error()
                .map(message -> "; k8ssandra-operator says: " + message)
                .orElse("");
        if (!pendingReasons.isEmpty()) {
            // The progress stops at 90 %, because a datacenter becomes ready some time after its last node has started.
            double fraction = 0.9 * startedNodes / Math.max(1, totalNodes);
            return new Outcome.Waiting(
                    Progress.of(String.join("; ", pendingReasons) + error, fraction, parts), POLL_INTERVAL);
        }
        return Outcome.done(
                "The operators of " + cluster.name() + " report every datacenter as ready",
                parts.stream().map(part -> part.name() + " " + part.detail()).collect(Collectors.joining(", ")));
    }
}
