package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.KubernetesStep.CheckKubernetes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/** Repeats the planning checks on the Kubernetes clusters. A blocking finding stops the run until it is resolved. */
@Singleton
final class CheckKubernetesHandler implements StatelessHandler<CheckKubernetes> {

    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(10);

    private final KubernetesStateReader stateReader;

    CheckKubernetesHandler(KubernetesStateReader stateReader) {
        this.stateReader = stateReader;
    }

    @Override
    public Outcome advance(CheckKubernetes step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesMigration migration =
                    stateReader.readMigration(context.cluster(), K8ssandraPlanner.loadTemplate(context.cluster()));
            KubernetesSnapshot snapshot = migration.snapshot().orElseThrow();
            List<Finding> findings = KubernetesFindings.of(migration);
            String blockers = KubernetesFindings.describeBlockers(findings);
            return blockers.isEmpty()
                    ? Outcome.done(
                            "Saw " + (migration.isFromMachines() ? "" : describeSide(snapshot.source()) + " and ")
                                    + describeSide(snapshot.target()) + ", and no blocker")
                    : new Outcome.Blocked(RunCode.PREFLIGHT_BLOCKED, blockers, BLOCKED_POLL_INTERVAL);
        });
    }

    private static String describeSide(KubernetesSnapshot.SideSnapshot side) {
        return "Kubernetes " + side.version() + " with "
                + String.join(
                        ", ",
                        side.allOperators().stream()
                                .map(InstalledOperator::toString)
                                .toList());
    }
}
