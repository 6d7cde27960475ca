package io.convoy.kubernetes.planning;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.model.OperatorFound;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.KubernetesStep.CheckKubernetes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Repeats the planning checks on both Kubernetes clusters. A blocking finding stops the run until it is resolved. */
@Singleton
final class CheckKubernetesHandler implements StatelessHandler<CheckKubernetes> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

    private final KubernetesSurvey survey;

    CheckKubernetesHandler(KubernetesSurvey survey) {
        this.survey = survey;
    }

    @Override
    public Class<CheckKubernetes> stepType() {
        return CheckKubernetes.class;
    }

    @Override
    public Outcome advance(CheckKubernetes step, StepContext context) {
        return PatientLook.patiently(() -> {
            KubernetesView view = survey.look(context.cluster());
            List<Finding> findings = KubernetesFindings.of(new KubernetesMove(
                    context.cluster(), Optional.of(view), K8ssandraPlanner.template(context.cluster())));
            String blockers = KubernetesFindings.blockers(findings);
            return blockers.isEmpty()
                    ? Outcome.done(
                            "Saw " + described(view.old()) + " and " + described(view.fresh()) + ", and no blocker")
                    : new Outcome.Blocked(blockers, LOOK_AGAIN);
        });
    }

    private static String described(KubernetesView.SideView side) {
        return "Kubernetes " + side.version() + " with "
                + String.join(
                        ", ",
                        side.operators().stream().map(OperatorFound::toString).toList());
    }
}
