package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the kubelets of a cluster. It binds every pod to the node that a scheduler selects, has a runtime
 * run it, reports its status, and completes its deletion once it has stopped.
 */
public final class Kubelet {

    /** A pod that has been started, with the state that was last reported for it. */
    private static final class Worker {
        private final String uid;
        private final RunningPod pod;
        private final String startTime = currentTimestamp();
        private RunningPod.@Nullable PodState reportedState;

        Worker(String uid, RunningPod pod) {
            this.uid = uid;
            this.pod = pod;
        }
    }

    private final LabKubernetesClient api;
    private final Function<KubernetesObject, Optional<String>> scheduler;
    private final Function<KubernetesObject, RunningPod> runtime;
    private final Map<String, Worker> workersByPath = new HashMap<>();

    public Kubelet(
            LabKubernetesClient api,
            Function<KubernetesObject, Optional<String>> scheduler,
            Function<KubernetesObject, RunningPod> runtime) {
        this.api = api;
        this.scheduler = scheduler;
        this.runtime = runtime;
    }

    /** Makes one pass over all pods. */
    public void sync() {
        List<KubernetesObject> pods = api.listCached(LabResourceKind.POD);
        Set<String> wanted = pods.stream()
                .filter(pod -> !pod.isBeingDeleted())
                .map(KubernetesObject::uid)
                .collect(Collectors.toSet());
        workersByPath.values().removeIf(worker -> !wanted.contains(worker.uid) && worker.pod.stop());
        pods.forEach(pod -> ControlLoop.attempt("Pod " + pod.name(), () -> syncPod(pod)));
    }

    private void syncPod(KubernetesObject pod) {
        String path = LabResourceKind.POD.pathOf(pod);
        if (pod.isBeingDeleted()) {
            if (!workersByPath.containsKey(path)) {
                api.removePod(pod);
            }
        } else if (!pod.spec().has("nodeName")) {
            scheduler
                    .apply(pod)
                    .ifPresent(node -> api.createIfAbsent(
                            path + "/binding",
                            KubernetesObject.parse(
                                    "{apiVersion: v1, kind: Binding, metadata: {name: %s}, target: {name: %s}}"
                                            .formatted(pod.name(), node))));
        } else {
            Worker worker = workersByPath.computeIfAbsent(path, unused -> new Worker(pod.uid(), runtime.apply(pod)));
            // A pod waits until its predecessor of the same name has stopped.
            if (worker.uid.equals(pod.uid())) {
                reportIfChanged(pod, worker, worker.pod.sync());
            }
        }
    }

    private void reportIfChanged(KubernetesObject pod, Worker worker, RunningPod.PodState state) {
        if (state != worker.reportedState) {
            api.mergePatch(LabResourceKind.POD.pathOf(pod) + "/status", buildStatusPatch(pod, worker, state));
            worker.reportedState = state;
        }
    }

    private static ObjectNode buildStatusPatch(KubernetesObject pod, Worker worker, RunningPod.PodState state) {
        boolean isReady = state == RunningPod.PodState.READY;
        boolean isRunning = state != RunningPod.PodState.PENDING;
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata").put("uid", pod.uid());
        ObjectNode status = patch.putObject("status")
                .put("phase", isRunning ? "Running" : "Pending")
                .put("startTime", worker.startTime);
        worker.pod.address().ifPresent(address -> status.put("podIP", address)
                .putArray("podIPs")
                .addObject()
                .put("ip", address));
        status.putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", isReady ? "True" : "False")
                .put("lastTransitionTime", currentTimestamp());
        ArrayNode containerStatuses = status.putArray("containerStatuses");
        for (JsonNode container : pod.spec().path("containers")) {
            ObjectNode containerState = containerStatuses
                    .addObject()
                    .put("name", container.path("name").asText())
                    .put("image", container.path("image").asText())
                    .put("ready", isReady)
                    .putObject("state");
            if (isRunning) {
                containerState.putObject("running").put("startedAt", worker.startTime);
            } else {
                containerState.putObject("waiting").put("reason", "ContainerCreating");
            }
        }
        return patch;
    }

    private static String currentTimestamp() {
        return Clock.systemUTC().instant().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Stops all pods without telling the API server, as a shutdown of the node would. Returns true once all have stopped. */
    public boolean stopAll() {
        workersByPath.values().removeIf(worker -> worker.pod.stop());
        return workersByPath.isEmpty();
    }
}
