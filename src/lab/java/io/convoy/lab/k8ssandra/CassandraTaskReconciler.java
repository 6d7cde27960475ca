package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.management.ManagementClient;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Simulates how cass-operator runs a CassandraTask. It processes one pod at a time, and marks the task as complete at
 * the end even if pods failed.
 */
final class CassandraTaskReconciler {

    private final LabKubernetesClient api;

    CassandraTaskReconciler(LabKubernetesClient api) {
        this.api = api;
    }

    /**
     * Advances a CassandraTask, which runs one Management API job on each pod in turn: polls the job of the current
     * pod, or starts the job of the next pod.
     */
    void reconcile(KubernetesObject cachedTask) {
        if (!cachedTask.hasCondition("Complete")) {
            // A stale status would start a pod's job twice.
            api.get(LabResourceKind.CASSANDRA_TASK.pathOf(cachedTask))
                    .map(KubernetesObject::new)
                    .ifPresent(this::advance);
        }
    }

    private void advance(KubernetesObject task) {
        if (task.isBeingDeleted() || task.hasCondition("Complete")) {
            return;
        }
        ObjectNode status = ResourceStatus.mutableCopyOf(task);
        if (!status.has("startTime")) {
            status.put("startTime", StatusConditions.currentTimestamp());
        }
        ObjectNode podStatuses = status.withObject("/podStatuses");
        String runningPod = "";
        for (Map.Entry<String, String> pod : findPodAddresses(task).entrySet()) {
            ObjectNode podStatus = podStatuses.withObject("/" + pod.getKey());
            if (runningPod.isEmpty() && !isFinished(podStatus)) {
                advanceJob(task, pod.getValue(), podStatus);
                runningPod = isFinished(podStatus) ? "" : pod.getKey();
            } else if (!podStatus.has("status")) {
                podStatus.put("status", "WAITING");
            }
        }
        summariseStatus(task, status, runningPod.isEmpty());
        ResourceStatus.writeIfChanged(api, LabResourceKind.CASSANDRA_TASK, task, status);
    }

    private static boolean isFinished(ObjectNode podStatus) {
        String status = podStatus.path("status").asText();
        return status.equals("COMPLETED") || status.equals("ERROR");
    }

    private Map<String, String> findPodAddresses(KubernetesObject task) {
        String name = task.spec().at("/datacenter/name").asText();
        Map<String, String> addresses = new TreeMap<>();
        String selectedPod = task.spec().at("/jobs/0/args/pod_name").asText();
        api.get(LabResourceKind.CASSANDRA_DATACENTER.objectPath(
                        task.spec().at("/datacenter/namespace").asText(task.namespace()), name))
                .ifPresent(datacenter -> datacenter
                        .at("/status/nodeStatuses")
                        .properties()
                        .forEach(entry -> {
                            if (selectedPod.isEmpty() || selectedPod.equals(entry.getKey())) {
                                addresses.put(
                                        entry.getKey(),
                                        entry.getValue().path("ip").asText());
                            }
                        }));
        return addresses;
    }

    /** Polls a pod's job. The job is started again if the pod has lost it, for example after a restart. */
    private static void advanceJob(KubernetesObject task, String address, ObjectNode podStatus) {
        ManagementClient client = new ManagementClient(address);
        Optional<JsonNode> job = Optional.of(podStatus.path("jobId").asText())
                .filter(id -> !id.isEmpty())
                .flatMap(client::findJob);
        if (job.isEmpty()) {
            startJob(task, client, podStatus);
            return;
        }
        String status = job.get().path("status").asText();
        if (!status.equals("WAITING")) {
            podStatus.put("status", status).put("completionTime", StatusConditions.currentTimestamp());
        }
        if (status.equals("ERROR")) {
            podStatus.set("error", job.get().path("error"));
        }
    }

    private static void startJob(KubernetesObject task, ManagementClient client, ObjectNode podStatus) {
        JsonNode job = task.spec().at("/jobs/0");
        String command = job.path("command").asText();
        podStatus.put("startTime", StatusConditions.currentTimestamp());
        if (command.equals("rebuild")) {
            podStatus
                    .put(
                            "jobId",
                            client.startRebuild(
                                    job.at("/args/source_datacenter").asText()))
                    .put("status", "RUNNING");
        } else {
            podStatus.put("status", "ERROR").put("error", "This lab's operator cannot " + command);
        }
    }

    private static void summariseStatus(KubernetesObject task, ObjectNode status, boolean finished) {
        int succeeded = 0;
        int failed = 0;
        for (JsonNode podStatus : status.path("podStatuses")) {
            succeeded += podStatus.path("status").asText().equals("COMPLETED") ? 1 : 0;
            failed += podStatus.path("status").asText().equals("ERROR") ? 1 : 0;
        }
        status.put("succeeded", succeeded).put("failed", failed).put("active", finished ? 0 : 1);
        StatusConditions conditions = new StatusConditions(task.status()).set("Running", !finished, "Task", "");
        if (finished) {
            conditions.set("Complete", true, "Task", "").set("Failed", failed > 0, "Task", "");
            status.put("completionTime", StatusConditions.currentTimestamp());
        }
        status.set("conditions", conditions.toJson());
    }
}
