package io.convoy.migration.nodestatus;

import io.convoy.common.base.ClusterName;
import io.convoy.common.database.KeyedTasks;
import io.convoy.common.database.KeyedTasksFactory;
import io.convoy.inventory.model.Cluster;
import io.quarkus.arc.All;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jboss.logging.Logger;

/**
 * Probes live clusters in the background with the {@link StatusProbe} for their kind. A cluster is never probed twice
 * at the same time.
 */
@ApplicationScoped
class StatusProbeRunner {

    private static final Logger LOG = Logger.getLogger(StatusProbeRunner.class);

    private record QueuedProbe(Cluster cluster, CompletableFuture<Void> completion) {}

    private final List<StatusProbe> probes;
    private final ClusterStatusEvaluator evaluator;
    private final ProbeResultWriter writer;
    private final NodeStatusConfig config;
    private final UnfilledDatacenters unfilled;
    private final UnfinishedMoves moves;
    private final KeyedTasks<ClusterName> tasks;

    /** The probes that wait for one of the {@code config.maxConcurrentProbes()} slots, in order. Guarded by {@code this}. */
    private final Map<ClusterName, QueuedProbe> queue = new LinkedHashMap<>();

    private volatile boolean isStopping;

    StatusProbeRunner(
            @All List<StatusProbe> probes,
            ClusterStatusEvaluator evaluator,
            ProbeResultWriter writer,
            NodeStatusConfig config,
            UnfilledDatacenters unfilled,
            UnfinishedMoves moves,
            KeyedTasksFactory tasksFactory) {
        this.unfilled = unfilled;
        this.moves = moves;
        this.probes = probes;
        this.evaluator = evaluator;
        this.writer = writer;
        this.config = config;
        this.tasks = tasksFactory.create("Checking the nodes of cluster");
    }

    /**
     * Starts a probe of the cluster at once, or joins the running one. The future completes when the result is stored.
     */
    CompletableFuture<Void> probeNow(Cluster cluster) {
        CompletableFuture<Void> completion = tasks.submitOrJoin(cluster.name(), () -> probeAndStore(cluster));
        // If the probe has already ended or was rejected, thenRun would call startQueuedProbes on this thread. That
        // method calls this one, so the two would recurse through the whole queue.
        return completion.isDone() ? completion : completion.thenRun(this::startQueuedProbes);
    }

    /** Probes the clusters in order as slots become free. The future completes when all results are stored. */
    CompletableFuture<Void> probeInTurn(List<Cluster> clusters) {
        CompletableFuture<?>[] completions =
                clusters.stream().map(this::enqueue).toArray(CompletableFuture<?>[]::new);
        startQueuedProbes();
        return CompletableFuture.allOf(completions);
    }

    private synchronized CompletableFuture<Void> enqueue(Cluster cluster) {
        return queue.merge(
                        cluster.name(),
                        new QueuedProbe(cluster, new CompletableFuture<>()),
                        (queued, added) -> new QueuedProbe(cluster, queued.completion()))
                .completion();
    }

    private synchronized void startQueuedProbes() {
        while (!isStopping && !queue.isEmpty() && tasks.runningKeys().size() < config.maxConcurrentProbes()) {
            QueuedProbe next = queue.values().iterator().next();
            queue.remove(next.cluster().name());
            var unused =
                    probeNow(next.cluster()).thenRun(() -> next.completion().complete(null));
        }
    }

    /** Starts no further probe and drops the results of running ones, because the database is about to close. */
    void stop(@Observes ShutdownEvent event) {
        isStopping = true;
    }

    private void probeAndStore(Cluster cluster) {
        ProbeResult result = probe(cluster);
        if (!isStopping) {
            writer.write(result);
        }
    }

    private ProbeResult probe(Cluster cluster) {
        Instant startedAt = evaluator.now();
        return probes.stream()
                .filter(candidate -> candidate.supports(cluster))
                .findFirst()
                .map(probe -> runProbe(cluster, startedAt, probe))
                .orElseGet(() -> ProbeResult.failed(
                        cluster,
                        startedAt,
                        "this Convoy cannot check it, because "
                                + (cluster.access().isPresent()
                                        ? "it has no probe for this kind of cluster"
                                        : "the inventory does not say how to access it")));
    }

    private ProbeResult runProbe(Cluster cluster, Instant startedAt, StatusProbe probe) {
        try {
            List<ObservedNode> nodes = probe.observeNodes(cluster);
            boolean isMoving = !probe.isSimulation() && moves.includes(cluster.name());
            return new ProbeResult(
                    cluster,
                    startedAt,
                    isMoving ? unfilled.markUnfilled(cluster, nodes) : nodes,
                    Optional.empty(),
                    probe.isSimulation(),
                    isMoving && moves.hasAbandonedRun(cluster.name())
                            ? probe.findUnfinishedRemoval(cluster)
                            : Optional.empty());
        } catch (RuntimeException e) {
            LOG.debugf(e, "Convoy could not check cluster %s", cluster.name());
            return ProbeResult.failed(cluster, startedAt, String.valueOf(e.getMessage()));
        }
    }
}
