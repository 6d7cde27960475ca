package io.convoy.kubernetes.operators;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.plan.model.KubernetesStep.PauseOperators;
import jakarta.inject.Singleton;
import java.util.List;

/** Scales the operators in the old Kubernetes cluster to zero. */
@Singleton
final class PauseOperatorsHandler implements StatelessHandler<PauseOperators> {

    private final KubernetesClusters clusters;
    private final OperatorPauses pauses;

    PauseOperatorsHandler(KubernetesClusters clusters, OperatorPauses pauses) {
        this.clusters = clusters;
        this.pauses = pauses;
    }

    @Override
    public Class<PauseOperators> stepType() {
        return PauseOperators.class;
    }

    @Override
    public Outcome advance(PauseOperators step, StepContext context) {
        return PatientLook.patiently(() -> {
            Sides sides = Sides.of(context.cluster(), clusters);
            List<OperatorPauses.Standing> standings = step.operators().stream()
                    .map(operator -> pauses.pause(
                            sides.old().api(),
                            operator,
                            context.run(),
                            context.cluster().name()))
                    .toList();
            return ResumeOperatorsHandler.outcome(standings);
        });
    }
}
