package io.convoy.engine.k8ssandra.rebuild;

import io.convoy.common.base.ClusterName;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter.PodNode;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.run.StreamGate;
import io.convoy.migration.execution.steps.GapCheck;
import io.convoy.migration.plan.model.KubernetesStep.RebuildPods;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Rebuilds the pods of a datacenter one rack at a time, with asynchronous jobs of the Management API. A pod's rebuild
 * is started again if it failed or if the pod no longer knows the job, as happens after a restart. A job
 * cannot be divided, so the gaps for schema changes lie between racks.
 */
@Singleton
final class RebuildPodsHandler implements StepHandler<RebuildPods, RebuildPodsHandler.PodJobs>, GapCheck {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final String COMPLETED = "COMPLETED";

    /** A copy of the step's memory, for the gaps of a run that is not being polled. */
    private static final NoteKey<LocatedJobs> JOBS = new NoteKey<>("rebuild-jobs", LocatedJobs.class);

    /**
     * The jobs, with what a gap needs in order to ask for them while the API server is down.
     *
     * @param endpoints the Management API of each pod, by its name
     */
    record LocatedJobs(Map<String, String> byPod, Optional<Map<String, String>> endpoints, Optional<Boolean> usesTls) {}

    private record JobLocations(ManagementApiJobs api, Map<String, String> endpoints) {}

    private final KubernetesClients kubernetesClients;

    /** The clients of open jobs. They are not stored, because they may hold a private key. */
    private final Map<ClusterName, ManagementApiJobs> lastClients = new ConcurrentHashMap<>();

    RebuildPodsHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Outcome advance(RebuildPods step, StepContext context, StepMemory<PodJobs> memory) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            K8ssandraDatacenter datacenter = side.requireDatacenter(step.datacenter());
            List<PodNode> pods = side.listPods(datacenter);
            if (pods.size() < datacenter.size()) {
                return Outcome.waiting(
                        "Only " + pods.size() + " of " + datacenter.size() + " pods have an address", POLL_INTERVAL);
            }
            Map<String, String> jobs =
                    new TreeMap<>(memory.get().map(PodJobs::byPod).orElse(Map.of()));
            ManagementApiJobs api = ManagementApiJobs.of(side, datacenter);
            try {
                return rebuildNextRack(step, api, pods, jobs, context.streams());
            } finally {
                memory.set(new PodJobs(jobs));
                context.notes()
                        .put(
                                JOBS.child(context.step()),
                                new LocatedJobs(
                                        jobs,
                                        Optional.of(listEndpoints(pods)),
                                        Optional.of(!api.equals(ManagementApiJobs.PLAIN))));
                context.streams().reportRunning(hasOpenJob(jobs));
                lastClients.compute(context.cluster().name(), (cluster, earlier) -> hasOpenJob(jobs) ? api : null);
            }
        });
    }

    /** A job can wait in its pod's queue before it streams. */
    @Override
    public boolean prepareGap(Step current, StepContext context) {
        if (!(current instanceof RebuildPods step)) {
            return true;
        }
        LocatedJobs jobs = context.notes().find(JOBS.child(context.step())).orElse(null);
        if (jobs == null || !hasOpenJob(jobs.byPod())) {
            return true;
        }
        try {
            JobLocations locations = locateJobs(jobs, step, context);
            return locations.endpoints().entrySet().stream()
                    .flatMap(pod -> Optional.ofNullable(jobs.byPod().get(pod.getKey()))
                            .filter(id -> !id.equals(COMPLETED))
                            .flatMap(id -> locations.api().findJob(pod.getKey(), Endpoint.parse(pod.getValue()), id))
                            .stream())
                    .allMatch(job ->
                            job.status().equals(COMPLETED) || job.status().equals("ERROR"));
        } catch (KubernetesException e) {
            return false;
        }
    }

    private JobLocations locateJobs(LocatedJobs jobs, RebuildPods step, StepContext context) {
        try {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            K8ssandraDatacenter datacenter = side.requireDatacenter(step.datacenter());
            return new JobLocations(ManagementApiJobs.of(side, datacenter), listEndpoints(side.listPods(datacenter)));
        } catch (KubernetesException e) {
            Optional<ManagementApiJobs> api = jobs.usesTls().orElse(true)
                    ? Optional.ofNullable(lastClients.get(context.cluster().name()))
                    : Optional.of(ManagementApiJobs.PLAIN);
            return new JobLocations(api.orElseThrow(() -> e), jobs.endpoints().orElseThrow(() -> e));
        }
    }

    private static Map<String, String> listEndpoints(List<PodNode> pods) {
        return pods.stream().collect(Collectors.toMap(PodNode::pod, pod -> pod.managementApi()
                .toString()));
    }

    private static boolean hasOpenJob(Map<String, String> jobs) {
        return !jobs.values().stream().allMatch(COMPLETED::equals);
    }

    private static Outcome rebuildNextRack(
            RebuildPods step, ManagementApiJobs api, List<PodNode> pods, Map<String, String> jobs, StreamGate streams) {
        List<PodNode> unfinishedPods = pods.stream()
                .filter(pod -> !COMPLETED.equals(jobs.get(pod.pod())))
                .toList();
        if (unfinishedPods.isEmpty()) {
            return Outcome.done(
                    "The rebuild from " + step.source() + " is complete on " + String.join(", ", jobs.keySet()));
        }
        String rack = unfinishedPods.get(0).rack();
        for (PodNode pod : unfinishedPods.stream()
                .filter(candidate -> candidate.rack().equals(rack))
                .toList()) {
            Optional<ManagementApiJobs.JobStatus> job = Optional.ofNullable(jobs.get(pod.pod()))
                    .flatMap(id -> api.findJob(pod.pod(), pod.managementApi(), id));
            if (job.isEmpty()) {
                jobs.remove(pod.pod());
                if (streams.requestStart().isPresent()) {
                    jobs.put(pod.pod(), api.startRebuild(pod, step.source()));
                }
            } else if (job.get().status().equals(COMPLETED)) {
                jobs.put(pod.pod(), COMPLETED);
            } else if (job.get().status().equals("ERROR")) {
                jobs.remove(pod.pod());
                return Outcome.retry(
                        "The rebuild failed on " + pod.pod() + "\n" + job.get().error());
            }
        }
        int completedCount = pods.size() - unfinishedPods.size();
        String detail = completedCount + " of " + pods.size() + " pods are rebuilt; rack " + rack + " is rebuilding";
        return new Outcome.Waiting(
                Progress.of(detail, (double) completedCount / pods.size(), List.of()), POLL_INTERVAL);
    }

    /**
     * The rebuild job of each pod, stored between the step's polls.
     *
     * @param byPod the job id, or {@code COMPLETED}, by pod name
     */
    record PodJobs(Map<String, String> byPod) {}
}
