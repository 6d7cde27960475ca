package io.convoy.kubernetes.clusters;

import static java.util.Collections.singletonMap;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.KeepVolumes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Annotates the old side's CassandraDatacenters so that their volumes survive an accidental deletion, or removes that
 * annotation again.
 */
@Singleton
final class KeepVolumesHandler implements StatelessHandler<KeepVolumes> {

    private final KubernetesClusters clusters;

    KeepVolumesHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<KeepVolumes> stepType() {
        return KeepVolumes.class;
    }

    @Override
    public Outcome advance(KeepVolumes step, StepContext context) {
        return PatientLook.patiently(
                () -> keep(step, Sides.of(context.cluster(), clusters).old()));
    }

    private static Outcome keep(KeepVolumes step, Sides.Side side) {
        for (String name : step.datacenters()) {
            Optional<CassandraDatacenter> found =
                    side.find(ResourceKind.CASSANDRA_DATACENTER, name).map(CassandraDatacenter::new);
            if (found.isEmpty() && step.kept()) {
                return Outcome.giveUp("There is no CassandraDatacenter " + name + " in "
                        + side.at().namespace() + ": plan again");
            }
            if (found.isPresent() && found.get().keepsVolumes() != step.kept()) {
                Map<String, String> annotation =
                        singletonMap(CassandraDatacenter.DELETE_VOLUMES, step.kept() ? "false" : null);
                side.api()
                        .patch(
                                ResourceKind.CASSANDRA_DATACENTER,
                                side.at().namespace(),
                                name,
                                Map.of("metadata", Map.of("annotations", annotation)));
            }
        }
        List<String> named = step.datacenters();
        return Outcome.done(
                step.kept()
                        ? "The volumes of " + String.join(", ", named) + " stay if their resources are deleted"
                        : "The volumes of " + String.join(", ", named)
                                + " are deleted with their resources, as before");
    }
}
