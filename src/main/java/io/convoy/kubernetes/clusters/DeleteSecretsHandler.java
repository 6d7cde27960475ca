package io.convoy.kubernetes.clusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.ApiErrorPolicy;
import io.convoy.kubernetes.client.KubernetesClients;
import io.convoy.kubernetes.client.KubernetesSides;
import io.convoy.plan.model.KubernetesStep.DeleteSecrets;
import jakarta.inject.Singleton;

/** Deletes the secrets that Convoy copied to the new namespace, unless another cluster uses them. */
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
            KubernetesSides sides = KubernetesSides.of(context.cluster(), kubernetesClients);
            return new Outcome.Done(CopySecretsHandler.toCopies(step.secrets(), sides)
                    .map(new ResourceCopier(sides)::release)
                    .toList());
        });
    }
}
