package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import io.convoy.database.KeyedTasks;
import io.convoy.database.KeyedTasksFactory;
import io.convoy.inventory.model.Cluster;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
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

    private final List<StatusProbe> probes;
    private final ClusterStatusEvaluator evaluator;
    private final KeyedTasks<ClusterName> tasks;

    StatusProbeRunner(@All List<StatusProbe> probes, ClusterStatusEvaluator evaluator, KeyedTasksFactory tasksFactory) {
        this.probes = probes;
        this.evaluator = evaluator;
        this.tasks = tasksFactory.create("Checking the nodes of cluster");
    }

    int countRunningProbes() {
        return tasks.runningKeys().size();
    }

    /** Starts a probe of the cluster or joins the running one. The future completes when the result is stored. */
    CompletableFuture<Void> probeAsync(Cluster cluster) {
        return tasks.submitOrJoin(cluster.name(), () -> selectAndRunProbe(cluster));
    }

    /** Starts a probe of the cluster unless one is running, without waiting for it. */
    void startProbe(Cluster cluster) {
        tasks.submitIfIdle(cluster.name(), () -> selectAndRunProbe(cluster));
    }

    private void selectAndRunProbe(Cluster cluster) {
        Instant startedAt = evaluator.now();
        Optional<StatusProbe> probe =
                probes.stream().filter(candidate -> candidate.supports(cluster)).findFirst();
        if (probe.isEmpty()) {
            evaluator.recordProbeFailure(
                    cluster,
                    startedAt,
                    "this Convoy cannot check it, because "
                            + (cluster.access().isPresent()
                                    ? "it has no probe for this kind of cluster"
                                    : "the inventory does not say how to access it"));
            return;
        }
        runProbe(cluster, startedAt, probe.orElseThrow());
    }

    private void runProbe(Cluster cluster, Instant startedAt, StatusProbe probe) {
        List<ObservedNode> nodes;
        try {
            nodes = probe.observeNodes(cluster);
        } catch (RuntimeException e) {
            LOG.debugf(e, "Convoy could not check cluster %s", cluster.name());
            evaluator.recordProbeFailure(cluster, startedAt, String.valueOf(e.getMessage()));
            return;
        }
        evaluator.recordObservation(cluster, startedAt, nodes);
    }
}
