package io.convoy.kubernetes.clusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.ApiErrorPolicy;
import io.convoy.kubernetes.client.KubernetesClients;
import io.convoy.kubernetes.client.KubernetesSides;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.DeleteSecrets;
import jakarta.inject.Singleton;
import java.util.List;

/** Deletes the secrets that Convoy copied to the new namespace. */
@Singleton
final class DeleteSecretsHandler implements StatelessHandler<DeleteSecrets> {

    private final KubernetesClients kubernetesClients;

    DeleteSecretsHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Class<DeleteSecrets> stepType() {
        return DeleteSecrets.class;
    }

    @Override
    public Outcome advance(DeleteSecrets step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSides.KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            List<String> copies = step.secrets().stream()
                    .filter(name -> side.find(ResourceKind.SECRET, name)
                            .filter(CopySecretsHandler::isCopy)
                            .isPresent())
                    .toList();
            copies.forEach(name ->
                    side.api().delete(ResourceKind.SECRET, side.location().namespace(), name));
            return Outcome.done(
                    copies.isEmpty()
                            ? "There was no copy of a secret to delete"
                            : "Deleted the copies of " + String.join(", ", copies));
        });
    }
}
