package io.convoy.kubernetes.operators;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.plan.model.KubernetesStep.ResumeOperators;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Restores the original replica counts of the operators in the old Kubernetes cluster. */
@Singleton
final class ResumeOperatorsHandler implements StatelessHandler<ResumeOperators> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(1);

    private final KubernetesClusters clusters;
    private final OperatorPauses pauses;

    ResumeOperatorsHandler(KubernetesClusters clusters, OperatorPauses pauses) {
        this.clusters = clusters;
        this.pauses = pauses;
    }

    @Override
    public Class<ResumeOperators> stepType() {
        return ResumeOperators.class;
    }

    @Override
    public Outcome advance(ResumeOperators step, StepContext context) {
        return PatientLook.patiently(() -> {
            Sides sides = Sides.of(context.cluster(), clusters);
            return outcome(step.operators().stream()
                    .map(operator -> pauses.resume(sides.old().api(), operator, context.run()))
                    .toList());
        });
    }

    static Outcome outcome(List<OperatorPauses.Standing> standings) {
        List<String> words =
                standings.stream().map(OperatorPauses.Standing::words).toList();
        return standings.stream().allMatch(OperatorPauses.Standing::reached)
                ? new Outcome.Done(words)
                : Outcome.waiting(
                        standings.stream()
                                .filter(standing -> !standing.reached())
                                .map(OperatorPauses.Standing::words)
                                .collect(Collectors.joining("; ")),
                        LOOK_AGAIN);
    }
}
