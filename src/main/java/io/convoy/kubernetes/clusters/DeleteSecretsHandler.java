package io.convoy.kubernetes.clusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.DeleteSecrets;
import jakarta.inject.Singleton;
import java.util.List;

/** Deletes the secrets that Convoy copied to the new namespace. */
@Singleton
final class DeleteSecretsHandler implements StatelessHandler<DeleteSecrets> {

    private final KubernetesClusters clusters;

    DeleteSecretsHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<DeleteSecrets> stepType() {
        return DeleteSecrets.class;
    }

    @Override
    public Outcome advance(DeleteSecrets step, StepContext context) {
        return PatientLook.patiently(() -> {
            Sides.Side side = Sides.of(context.cluster(), clusters).fresh();
            List<String> copies = step.secrets().stream()
                    .filter(name -> side.find(ResourceKind.SECRET, name)
                            .filter(CopySecretsHandler::isCopy)
                            .isPresent())
                    .toList();
            copies.forEach(
                    name -> side.api().delete(ResourceKind.SECRET, side.at().namespace(), name));
            return Outcome.done(
                    copies.isEmpty()
                            ? "There was no copy of a secret to delete"
                            : "Deleted the copies of " + String.join(", ", copies));
        });
    }
}
