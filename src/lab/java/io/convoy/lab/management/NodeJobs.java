package io.convoy.lab.management;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.files.LabException;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Runs the asynchronous jobs of one node's Management API, one at a time. Jobs are kept only in memory and are lost on
 * restart.
 */
final class NodeJobs implements AutoCloseable {

    private final Map<String, ObjectNode> jobs = new ConcurrentHashMap<>();
    private final ExecutorService executor = Executors.newSingleThreadExecutor(NodeJobs::newDaemonThread);
    private final Clock clock = Clock.systemUTC();

    private static Thread newDaemonThread(Runnable action) {
        Thread thread = new Thread(action, "lab-management-job");
        thread.setDaemon(true);
        return thread;
    }

    /** Queues an action and returns its job id. */
    String submit(String type, Runnable action) {
        String id = UUID.randomUUID().toString();
        ObjectNode job = JsonNodeFactory.instance
                .objectNode()
                .put("id", id)
                .put("type", type)
                .put("status", "WAITING")
                .put("submit_time", clock.millis());
        jobs.put(id, job);
        executor.execute(() -> jobs.put(id, runJob(job, action)));
        return id;
    }

    private ObjectNode runJob(ObjectNode job, Runnable action) {
        ObjectNode finishedJob = job.deepCopy();
        try {
            action.run();
            finishedJob.put("status", "COMPLETED");
        } catch (LabException e) {
            finishedJob.put("status", "ERROR").put("error", String.valueOf(e.getMessage()));
        }
        return finishedJob.put("end_time", clock.millis());
    }

    /** Returns a job by id. Its status is {@code WAITING} until it ends, even while it runs. */
    Optional<ObjectNode> find(String id) {
        return Optional.ofNullable(jobs.get(id));
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }
}
