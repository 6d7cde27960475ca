package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.CASSANDRA_TASK;

import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.simulation.VirtualTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** How cass-operator runs rebuild tasks: one pod after another, and to the end even if each of them fails. */
record RebuildTasks(KubernetesCluster cluster) {
    static String datacenterOf(Resource task) {
        return task.textAt("spec", "datacenter", "name").orElseThrow();
    }

    static boolean hasEnded(Resource task) {
        return task.hasValueAt("status", "completionTime");
    }

    Stream<Resource> listRunning() {
        return cluster.api.list(CASSANDRA_TASK).stream().filter(task -> !hasEnded(task));
    }

    void reconcile() {
        listRunning().forEach(this::advance);
    }

    private void advance(Resource task) {
        List<StatefulPod> pods = cluster.listPods(datacenterOf(task));
        int finished = count(task, "succeeded") + count(task, "failed");
        if (finished == pods.size()) {
            cluster.api.set(CASSANDRA_TASK, task.name(), VirtualTime.now().toString(), "status", "completionTime");
            return;
        }
        StatefulPod pod = pods.get(finished);
        if (!pod.isReady()) {
            return;
        }
        CompletableFuture<Optional<String>> job =
                pod.jobs.get(task.textAt("status", "jobId").orElse(""));
        if (job == null) {
            String source = task.listAt("spec", "jobs")
                    .get(0)
                    .textAt("args", "source_datacenter")
                    .orElseThrow();
            cluster.api.set(CASSANDRA_TASK, task.name(), pod.startRebuild(source), "status", "jobId");
        } else if (job.isDone()) {
            String result = job.join().isEmpty() ? "succeeded" : "failed";
            cluster.api.set(CASSANDRA_TASK, task.name(), count(task, result) + 1, "status", result);
        }
    }

    private static int count(Resource task, String result) {
        return task.intAt("status", result).orElse(0);
    }
}
