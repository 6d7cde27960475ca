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
    private final ExecutorService thread = Executors.newSingleThreadExecutor(NodeJobs::daemon);
    private final Clock clock = Clock.systemUTC();

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "lab-management-job");
        thread.setDaemon(true);
        return thread;
    }

    /** Queues an action and returns its job id. */
    String start(String type, Runnable work) {
        String id = UUID.randomUUID().toString();
        ObjectNode job = JsonNodeFactory.instance
                .objectNode()
                .put("id", id)
                .put("type", type)
                .put("status", "WAITING")
                .put("submit_time", clock.millis());
        jobs.put(id, job);
        thread.execute(() -> jobs.put(id, ended(job, work)));
        return id;
    }

    private ObjectNode ended(ObjectNode job, Runnable work) {
        ObjectNode ended = job.deepCopy();
        try {
            work.run();
            ended.put("status", "COMPLETED");
        } catch (LabException e) {
            ended.put("status", "ERROR").put("error", String.valueOf(e.getMessage()));
        }
        return ended.put("end_time", clock.millis());
    }

    /** Returns a job by id. Its status is {@code WAITING} until it ends, even while it runs. */
    Optional<ObjectNode> find(String id) {
        return Optional.ofNullable(jobs.get(id));
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
