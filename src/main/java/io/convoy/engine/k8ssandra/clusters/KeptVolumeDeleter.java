package io.convoy.engine.k8ssandra.clusters;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.Plurals;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.aftercare.OldDataDeleter;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.plan.model.KubernetesStep.ClearCluster;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Deletes the old volume claims that a run has kept, unless any of them may have been reused. */
@Singleton
final class KeptVolumeDeleter implements OldDataDeleter {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KubernetesClients kubernetesClients;

    KeptVolumeDeleter(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public boolean appliesTo(MovedCluster cluster) {
        return cluster.listSteps(ClearCluster.class)
                .anyMatch(step -> step.keepData().isPresent());
    }

    @Override
    public CheckResult delete(ItemContext context, RunNotes notes) {
        ClearCluster step =
                context.cluster().listSteps(ClearCluster.class).findFirst().orElseThrow();
        KubernetesSide side = KubernetesSides.of(context.cluster().before(), kubernetesClients)
                .source();
        KeptClaims kept = KeptClaims.find(notes).orElseGet(() -> new KeptClaims(List.of()));
        List<String> obstacles = new ArrayList<>();
        int deleting = 0;
        for (DatacenterLocation location : step.locations().orElseThrow()) {
            List<Resource> claims = side.listVolumeClaims(location);
            if (claims.isEmpty()) {
                continue;
            }
            Optional<String> obstacle = step.datacenters().contains(location.name())
                    ? findReuse(side, location, claims, kept)
                    : Optional.of("its own annotation keeps them");
            if (obstacle.isPresent()) {
                obstacles.add("The volumes of " + location.name() + " were not deleted: " + obstacle.get());
            } else {
                deleting += DeletionProof.issue(
                        new Deletable.KubernetesDatacenter(Deletable.Side.SOURCE, location.name())::equals,
                        proof -> side.deleteVolumeClaims(location, proof));
            }
        }
        if (deleting > 0) {
            return new CheckResult.Running(
                    "Deleting " + Plurals.format(deleting, "volume claim"), obstacles, Optional.empty(), POLL_INTERVAL);
        }
        return obstacles.isEmpty()
                ? new CheckResult.Done(
                        "No volume claim with the labels of the old datacenters is left",
                        List.of("Convoy did not check the volumes themselves, which a reclaim policy can retain"))
                : new CheckResult.Failed("Old volumes are left. " + MANUAL_REMEDY, obstacles, Optional.empty());
    }

    private static Optional<String> findReuse(
            KubernetesSide side, DatacenterLocation location, List<Resource> claims, KeptClaims kept) {
        if (!side.isDatacenterGone(location)) {
            return Optional.of("the CassandraDatacenter exists again");
        }
        Set<String> mounted = side
                .apiAt(location.place())
                .list(ResourceKind.POD, location.place().namespace())
                .stream()
                .flatMap(pod -> pod.listAt("spec", "volumes").stream())
                .flatMap(volume -> volume.textAt("persistentVolumeClaim", "claimName").stream())
                .collect(Collectors.toSet());
        for (Resource claim : claims) {
            if (!kept.contains(claim)) {
                return Optional.of(claim.name() + " is not a claim that the run has kept");
            }
            if (mounted.contains(claim.name())) {
                return Optional.of("a pod mounts " + claim.name());
            }
        }
        return Optional.empty();
    }
}
