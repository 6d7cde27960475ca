package io.convoy.engine.k8ssandra.clusters;

import static java.util.Collections.singletonMap;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Annotates the CassandraDatacenter resources in the old Kubernetes cluster so that their volumes survive an accidental
 * deletion, or removes that annotation again.
 */
@Singleton
final class KeepVolumesHandler implements StatelessHandler<KeepVolumes> {

    private final KubernetesClients kubernetesClients;

    KeepVolumesHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Outcome advance(KeepVolumes step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> annotateDatacenters(
                step, KubernetesSides.of(context.cluster(), kubernetesClients).source()));
    }

    /** Returns the names of the step's datacenters whose volumes would survive their deletion. */
    static Stream<String> streamProtected(KeepVolumes step, KubernetesSide side) {
        return IntStream.range(0, step.datacenters().size())
                .mapToObj(i -> side.find(
                        ResourceKind.CASSANDRA_DATACENTER,
                        findPlace(step, i, side),
                        step.datacenters().get(i)))
                .flatMap(Optional::stream)
                .filter(resource -> new CassandraDatacenter(resource).keepsVolumes())
                .map(resource -> resource.name());
    }

    private static Place findPlace(KeepVolumes step, int index, KubernetesSide side) {
        return step.locations().map(locations -> locations.get(index).place()).orElseGet(side::home);
    }

    @NeedsNoProof("The annotation takes effect only when the datacenter is deleted, which needs a proof.")
    static Outcome annotateDatacenters(KeepVolumes step, KubernetesSide side) {
        for (int i = 0; i < step.datacenters().size(); i++) {
            String name = step.datacenters().get(i);
            Place place = findPlace(step, i, side);
            Optional<CassandraDatacenter> datacenter =
                    side.find(ResourceKind.CASSANDRA_DATACENTER, place, name).map(CassandraDatacenter::new);
            if (datacenter.isEmpty() && step.kept()) {
                return Outcome.giveUp("There is no CassandraDatacenter " + name + " in " + place + ": plan again");
            }
            if (datacenter.isPresent() && datacenter.get().keepsVolumes() != step.kept()) {
                Map<String, String> annotation =
                        singletonMap(CassandraDatacenter.DELETE_VOLUMES_ANNOTATION, step.kept() ? "false" : null);
                side.apiAt(place)
                        .patch(
                                ResourceKind.CASSANDRA_DATACENTER,
                                place.namespace(),
                                name,
                                Map.of("metadata", Map.of("annotations", annotation)));
            }
        }
        List<String> datacenterNames = step.datacenters();
        return Outcome.done(
                step.kept()
                        ? "The volumes of " + String.join(", ", datacenterNames)
                                + " stay if their resources are deleted"
                        : "The volumes of " + String.join(", ", datacenterNames)
                                + " are deleted with their resources, as before");
    }
}
