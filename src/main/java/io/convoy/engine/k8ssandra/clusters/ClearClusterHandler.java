package io.convoy.engine.k8ssandra.clusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.operators.OperatorPauseManager;
import io.convoy.migration.execution.condition.K8ssandraCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep.ClearCluster;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Waits until the Kubernetes operators have removed the old cluster's datacenters, and then deletes the volume claims
 * that an earlier step had protected, unless the plan keeps them. Only claims with the labels of both the cluster and the datacenter are deleted.
 */
@Singleton
final class ClearClusterHandler implements StatelessHandler<ClearCluster> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KubernetesClients kubernetesClients;
    private final OperatorPauseManager pauseManager;

    ClearClusterHandler(KubernetesClients kubernetesClients, OperatorPauseManager pauseManager) {
        this.kubernetesClients = kubernetesClients;
        this.pauseManager = pauseManager;
    }

    @Override
    public Outcome advance(ClearCluster step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).source();
            if (side.find(ResourceKind.K8SSANDRA_CLUSTER, step.name())
                    .filter(found -> !found.isBeingDeleted())
                    .isPresent()) {
                return askForDeletion(step, side);
            }
            for (DatacenterLocation location : step.locations().orElse(List.of())) {
                if (!side.isDatacenterGone(location)) {
                    return waitForOperator(
                            location.name(),
                            pauseManager.listClustersThatPause(
                                    side.apiAt(location.place()),
                                    InstalledOperator.CASS_OPERATOR,
                                    location.place().namespace()));
                }
            }
            Optional<Resource> cluster = side.find(ResourceKind.K8SSANDRA_CLUSTER, step.name());
            List<String> pausingClusters = cluster.isEmpty()
                    ? List.of()
                    : pauseManager.listClustersThatPause(
                            side.api(),
                            InstalledOperator.K8SSANDRA_OPERATOR,
                            side.location().namespace());
            // While other migrations keep k8ssandra-operator paused, it cannot remove the old K8ssandraCluster. This
            // run then waits only for the datacenters to go, so that the setup of the new cluster's backups and repairs
            // is not delayed.
            boolean isRemovalDeferred = step.locations().isPresent()
                    && !pausingClusters.isEmpty()
                    && cluster.filter(Resource::isBeingDeleted).isPresent();
            if (cluster.isPresent() && !isRemovalDeferred) {
                return waitForOperator(step.name(), pausingClusters);
            }
            if (step.keepData().isPresent()) {
                return recordKeptClaims(step, side, context);
            }
            int remainingClaims = step.locations().orElseGet(() -> guessLocations(step, side)).stream()
                    .filter(location -> step.datacenters().contains(location.name()))
                    .mapToInt(location -> side.deleteVolumeClaims(location, context.proof()))
                    .sum();
            if (remainingClaims > 0) {
                return Outcome.waiting(
                        Plurals.format(remainingClaims, "volume") + " of " + step.name() + " are being deleted",
                        POLL_INTERVAL);
            }
            String volumes = step.datacenters().isEmpty()
                    ? "Convoy deleted no volume, because the cluster's own annotation keeps them"
                    : "No volume claim with the labels of " + step.name() + " and "
                            + String.join(" or ", step.datacenters()) + " is left";
            return Outcome.done(
                    isRemovalDeferred
                            ? "The datacenters of " + step.name()
                                    + " are gone. k8ssandra-operator removes the K8ssandraCluster when it is no longer paused for "
                                    + String.join(", ", pausingClusters)
                            : "Nothing is left of the old cluster " + step.name(),
                    volumes);
        });
    }

    /** Convoy does not delete the cluster itself, because it may not be the one that the plan has retired. */
    private static Outcome askForDeletion(ClearCluster step, KubernetesSide side) {
        boolean keepsVolumes = step.keepData().isPresent()
                || step.datacenters().size()
                        < step.locations().orElse(List.of()).size();
        return new Outcome.Blocked(
                K8ssandraCode.OLD_RESOURCE_RECREATED,
                "The old K8ssandraCluster " + side.location()
                        + " is not marked for deletion; Argo CD, Flux or Helm may have created it again. Remove it from their source, without pruning. "
                        + (keepsVolumes
                                ? "To keep the old data, annotate its CassandraDatacenters with "
                                        + CassandraDatacenter.DELETE_VOLUMES_ANNOTATION + "=false. "
                                : "")
                        + "Then run on the old control plane: kubectl delete k8ssandracluster " + step.name()
                        + " --namespace " + side.location().namespace()
                        + side.location()
                                .context()
                                .map(name -> " --context " + name)
                                .orElse(""),
                POLL_INTERVAL.multipliedBy(5));
    }

    private static Outcome recordKeptClaims(ClearCluster step, KubernetesSide side, StepContext context) {
        List<Resource> claims = step.locations().orElseThrow().stream()
                .flatMap(location -> side.listVolumeClaims(location).stream())
                .filter(claim -> !claim.isBeingDeleted())
                .toList();
        if (claims.isEmpty()) {
            return Outcome.giveUp(
                    K8ssandraCode.VOLUMES_MISSING,
                    "No volume claim of " + step.name()
                            + " is left, although its data was to be kept. Check whether the volumes still exist, and then override this step");
        }
        KeptClaims.save(context.notes(), claims);
        return Outcome.done("The datacenters of " + step.name() + " are gone. These volume claims are kept: "
                + claims.stream().map(Resource::name).collect(Collectors.joining(", ")));
    }

    /**
     * Guesses the datacenters' locations for a plan from an earlier Convoy release, which stores only resource names.
     * The guess assumes that the volume claims are labelled with these names; other claims are left in place.
     */
    private static List<DatacenterLocation> guessLocations(ClearCluster step, KubernetesSide side) {
        return step.datacenters().stream()
                .map(name -> new DatacenterLocation(side.home(), name, step.name(), List.of(name)))
                .toList();
    }

    private static Outcome waitForOperator(String resource, List<String> pausingClusters) {
        return Outcome.waiting(
                "Waiting for the operators to remove " + resource
                        + (pausingClusters.isEmpty()
                                ? ""
                                : ". They are paused for " + String.join(", ", pausingClusters)
                                        + ", and continue when they resume"),
                POLL_INTERVAL);
    }
}
