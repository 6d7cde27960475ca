package io.convoy.engine.k8ssandra.clusters;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.model.SecretMask;
import io.convoy.engine.k8ssandra.planning.ManifestSecrets;
import io.convoy.engine.k8ssandra.planning.PodSeeds;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.K8ssandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.review.RingReader;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Applies the new K8ssandraCluster and waits until k8ssandra-operator and cass-operator report every node as ready.
 * The pods must then be in the old ring, and their racks in separate zones, before a later step gives them data.
 */
@Singleton
final class ApplyClusterHandler implements StepHandler<ApplyCluster, ApplyClusterHandler.AppliedManifest> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    /** A ready node has gossiped already. This allows for an old node that hears of it late. */
    private static final Duration GOSSIP_DELAY = Duration.ofSeconds(30);

    /** Kubernetes' reason is shown at once, but an autoscaler or a volume driver gets this long before a person is asked. */
    private static final Duration AUTOSCALER_DELAY = Duration.ofMinutes(10);

    private final KubernetesClients kubernetesClients;
    private final RingReader ringReader;

    /**
     * Records, between the step's polls, when the manifest was applied, so that it is not applied again.
     *
     * @param obstructedSince since when Kubernetes has given a reason why pods do not start
     * @param separateSince since when a ready pod has been missing from the old ring
     */
    record AppliedManifest(Instant at, Optional<Instant> obstructedSince, Optional<Instant> separateSince) {

        AppliedManifest update(boolean isObstructed, boolean isSeparate, Instant now) {
            return new AppliedManifest(
                    at,
                    isObstructed ? Optional.of(obstructedSince.orElse(now)) : Optional.empty(),
                    isSeparate ? Optional.of(separateSince.orElse(now)) : Optional.empty());
        }
    }

    ApplyClusterHandler(KubernetesClients kubernetesClients, RingReader ringReader) {
        this.kubernetesClients = kubernetesClients;
        this.ringReader = ringReader;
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
                memory.set(new AppliedManifest(context.now(), Optional.empty(), Optional.empty()));
                return Outcome.waiting("The K8ssandraCluster " + manifest.name() + " was applied", POLL_INTERVAL);
            }
            return checkReadiness(existing.get(), side, context, memory);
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

    private Outcome checkReadiness(
            K8ssandraCluster cluster, KubernetesSide side, StepContext context, StepMemory<AppliedManifest> memory) {
        ClusterStartup startup = ClusterStartup.read(cluster, side);
        Optional<List<RingReader.Member>> members = ringReader.readMembers(context.cluster());
        Optional<String> separation = members.flatMap(startup::describePodsOutside);
        AppliedManifest state = memory.get()
                .orElseThrow()
                .update(!startup.obstacles().isEmpty(), separation.isPresent(), context.now());
        memory.set(state);
        if (separation.isPresent() && hasLasted(state.separateSince(), GOSSIP_DELAY, context)) {
            return block(
                    K8ssandraCode.SEPARATE_RING,
                    separation.get()
                            + ". The first pod is its own seed, and starts a separate ring if it reaches no old node on the storage port");
        }
        if (hasLasted(state.obstructedSince(), AUTOSCALER_DELAY, context)) {
            return block(K8ssandraCode.PODS_NOT_STARTING, startup.progress().detail());
        }
        if (!startup.isComplete()) {
            return new Outcome.Waiting(startup.progress(), POLL_INTERVAL);
        }
        if (members.isEmpty()) {
            return Outcome.waiting(
                    RunCode.NODES_UNREADABLE,
                    "The new pods are ready, but no old node answers to confirm that they have joined",
                    POLL_INTERVAL);
        }
        return separation
                .map(text -> Outcome.waiting(text, POLL_INTERVAL))
                .or(() -> members.flatMap(startup::findMemberWithoutPod).map(ApplyClusterHandler::askForRemoval))
                .orElseGet(() -> checkZones(cluster, side, startup));
    }

    private static Outcome askForRemoval(RingReader.Member member) {
        return new Outcome.Blocked(
                CassandraCode.NODE_MISPLACED,
                "No pod of " + member.datacenter() + " runs its member " + member.address()
                        + ": if it is left from an earlier attempt and gone for good, run 'nodetool removenode "
                        + member.hostId() + "'",
                BLOCKED_POLL_INTERVAL);
    }

    private static Outcome checkZones(K8ssandraCluster cluster, KubernetesSide side, ClusterStartup startup) {
        List<PodZones> zones = cluster.datacenters().stream()
                .map(datacenter -> PodZones.read(side, datacenter))
                .toList();
        String placement = zones.stream().map(PodZones::description).collect(Collectors.joining(". "));
        if (zones.stream().anyMatch(PodZones::hasSharedZone)) {
            return block(K8ssandraCode.RACKS_SHARE_ZONE, "One zone would hold several replicas of a row. " + placement);
        }
        return Outcome.done(
                "The operators of " + cluster.name() + " report every datacenter as ready",
                startup.progress().parts().stream()
                        .map(part -> part.name() + " " + part.detail())
                        .collect(Collectors.joining(", ")),
                placement);
    }

    private static boolean hasLasted(Optional<Instant> since, Duration time, StepContext context) {
        return since.filter(start -> !context.now().isBefore(start.plus(time))).isPresent();
    }

    private static Outcome block(K8ssandraCode code, String finding) {
        return Outcome.NeedsOperator.of(code, finding, List.of(code.definition().remedy()), BLOCKED_POLL_INTERVAL);
    }
}
