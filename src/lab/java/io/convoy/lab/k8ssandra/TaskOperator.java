package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
import io.convoy.lab.management.ManagementClient;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Simulates how cass-operator runs a CassandraTask. It processes one pod at a time, and marks the task as complete at
 * the end even if pods failed.
 */
final class TaskOperator {

    private final KubernetesApi api;

    TaskOperator(KubernetesApi api) {
        this.api = api;
    }

    /** Polls the job of the current pod, or starts the job of the next one. */
    void reconcile(KubernetesObject task) {
        if (task.isEnding() || task.hasCondition("Complete")) {
            return;
        }
        ObjectNode status = Status.of(task);
        if (!status.has("startTime")) {
            status.put("startTime", Conditions.now());
        }
        ObjectNode pods = status.withObject("/podStatuses");
        String running = "";
        for (Map.Entry<String, String> pod : addresses(task).entrySet()) {
            ObjectNode shown = pods.withObject("/" + pod.getKey());
            if (running.isEmpty() && !isOver(shown)) {
                work(task, pod.getValue(), shown);
                running = isOver(shown) ? "" : pod.getKey();
            } else if (!shown.has("status")) {
                shown.put("status", "WAITING");
            }
        }
        conclude(task, status, running.isEmpty());
        Status.write(api, ResourceKind.CASSANDRA_TASK, task, status);
    }

    private static boolean isOver(ObjectNode pod) {
        String status = pod.path("status").asText();
        return status.equals("COMPLETED") || status.equals("ERROR");
    }

    private Map<String, String> addresses(KubernetesObject task) {
        String name = task.spec().at("/datacenter/name").asText();
        Map<String, String> addresses = new TreeMap<>();
        String wanted = task.spec().at("/jobs/0/args/pod_name").asText();
        api.get(ResourceKind.CASSANDRA_DATACENTER.at(
                        task.spec().at("/datacenter/namespace").asText(task.namespace()), name))
                .ifPresent(datacenter -> datacenter
                        .at("/status/nodeStatuses")
                        .properties()
                        .forEach(entry -> {
                            if (wanted.isEmpty() || wanted.equals(entry.getKey())) {
                                addresses.put(
                                        entry.getKey(),
                                        entry.getValue().path("ip").asText());
                            }
                        }));
        return addresses;
    }

    /** Polls a pod's job. The job is started again if the pod has lost it, for example after a restart. */
    private static void work(KubernetesObject task, String address, ObjectNode pod) {
        ManagementClient client = new ManagementClient(address);
        Optional<JsonNode> job = Optional.of(pod.path("jobId").asText())
                .filter(id -> !id.isEmpty())
                .flatMap(client::job);
        if (job.isEmpty()) {
            start(task, client, pod);
            return;
        }
        String status = job.get().path("status").asText();
        if (!status.equals("WAITING")) {
            pod.put("status", status).put("completionTime", Conditions.now());
        }
        if (status.equals("ERROR")) {
            pod.set("error", job.get().path("error"));
        }
    }

    private static void start(KubernetesObject task, ManagementClient client, ObjectNode pod) {
        JsonNode job = task.spec().at("/jobs/0");
        String command = job.path("command").asText();
        pod.put("startTime", Conditions.now());
        if (command.equals("rebuild")) {
            pod.put("jobId", client.rebuild(job.at("/args/source_datacenter").asText()))
                    .put("status", "RUNNING");
        } else {
            pod.put("status", "ERROR").put("error", "This lab's operator cannot " + command);
        }
    }

    private static void conclude(KubernetesObject task, ObjectNode status, boolean over) {
        int succeeded = 0;
        int failed = 0;
        for (JsonNode pod : status.path("podStatuses")) {
            succeeded += pod.path("status").asText().equals("COMPLETED") ? 1 : 0;
            failed += pod.path("status").asText().equals("ERROR") ? 1 : 0;
        }
        status.put("succeeded", succeeded).put("failed", failed).put("active", over ? 0 : 1);
        Conditions conditions = new Conditions(task.status()).set("Running", !over, "Task", "");
        if (over) {
            conditions.set("Complete", true, "Task", "").set("Failed", failed > 0, "Task", "");
            status.put("completionTime", Conditions.now());
        }
        status.set("conditions", conditions.json());
    }
}
