package io.convoy.kubernetes.rebuild;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.CassandraDatacenter.PodNode;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.plan.model.KubernetesStep.RebuildPods;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Rebuilds the pods of a datacenter one rack at a time. A pod's rebuild is restarted if it failed or if the pod has
 * lost its job.
 */
@Singleton
final class RebuildPodsHandler implements StepHandler<RebuildPods, RebuildPodsHandler.Jobs> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);
    private static final String COMPLETED = "COMPLETED";

    private final KubernetesClusters clusters;

    RebuildPodsHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<RebuildPods> stepType() {
        return RebuildPods.class;
    }

    @Override
    public Class<Jobs> memoryType() {
        return Jobs.class;
    }

    @Override
    public Outcome advance(RebuildPods step, StepContext context, StepMemory<Jobs> memory) {
        return PatientLook.patiently(() -> {
            Sides.Side side = Sides.of(context.cluster(), clusters).fresh();
            K8ssandraDatacenter datacenter = side.datacenter(step.datacenter());
            List<PodNode> pods = side.pods(datacenter);
            if (pods.size() < datacenter.size()) {
                return Outcome.waiting(
                        "Only " + pods.size() + " of " + datacenter.size() + " pods have an address", LOOK_AGAIN);
            }
            Map<String, String> jobs =
                    new TreeMap<>(memory.get().map(Jobs::byPod).orElse(Map.of()));
            try {
                return advance(step, ManagementJobs.of(side, datacenter), pods, jobs);
            } finally {
                memory.set(new Jobs(jobs));
            }
        });
    }

    private static Outcome advance(RebuildPods step, ManagementJobs api, List<PodNode> pods, Map<String, String> jobs) {
        List<PodNode> open = pods.stream()
                .filter(pod -> !COMPLETED.equals(jobs.get(pod.pod())))
                .toList();
        if (open.isEmpty()) {
            return Outcome.done(
                    "The rebuild from " + step.source() + " is complete on " + String.join(", ", jobs.keySet()));
        }
        String rack = open.get(0).rack();
        for (PodNode pod :
                open.stream().filter(each -> each.rack().equals(rack)).toList()) {
            Optional<ManagementJobs.Job> job =
                    Optional.ofNullable(jobs.get(pod.pod())).flatMap(id -> api.find(pod, id));
            if (job.isEmpty()) {
                jobs.put(pod.pod(), api.rebuild(pod, step.source()));
            } else if (job.get().status().equals(COMPLETED)) {
                jobs.put(pod.pod(), COMPLETED);
            } else if (job.get().status().equals("ERROR")) {
                jobs.remove(pod.pod());
                return Outcome.retry(
                        "The rebuild failed on " + pod.pod() + "\n" + job.get().error());
            }
        }
        int done = pods.size() - open.size();
        String detail = done + " of " + pods.size() + " pods are rebuilt; rack " + rack + " is at work";
        return new Outcome.Waiting(Progress.of(detail, (double) done / pods.size(), List.of()), LOOK_AGAIN);
    }

    /**
     * The step memory, which tracks the rebuild job of each pod.
     *
     * @param byPod the job id, or {@code COMPLETED}, by pod name
     */
    record Jobs(Map<String, String> byPod) {}
}
