package io.convoy.kubernetes.aftercare;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.Resource;
import io.convoy.plan.model.KubernetesStep.AwaitReaper;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/**
 * Waits until k8ssandra-operator reports that its Reapers are running, which it does once they have registered the
 * cluster.
 */
@Singleton
final class AwaitReaperHandler implements StatelessHandler<AwaitReaper> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

    private final KubernetesClusters clusters;

    AwaitReaperHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<AwaitReaper> stepType() {
        return AwaitReaper.class;
    }

    @Override
    public Outcome advance(AwaitReaper step, StepContext context) {
        return PatientLook.patiently(() -> {
            Resource cluster =
                    Sides.of(context.cluster(), clusters).fresh().existing().resource();
            List<String> reapers = cluster.entries("status", "datacenters").entrySet().stream()
                    .flatMap(datacenter -> datacenter
                            .getValue()
                            .text("reaper", "progress")
                            .map(progress -> "Reaper of " + datacenter.getKey() + " is " + progress)
                            .stream())
                    .toList();
            if (reapers.isEmpty()) {
                return Outcome.waiting("k8ssandra-operator has not started Reaper yet", LOOK_AGAIN);
            }
            return reapers.stream().allMatch(reaper -> reaper.endsWith(" Running"))
                    ? new Outcome.Done(reapers)
                    : Outcome.waiting(String.join("; ", reapers), LOOK_AGAIN);
        });
    }
}
