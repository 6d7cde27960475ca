package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import io.convoy.database.KeyedTasksFactory;
import io.convoy.database.KeyedTasks;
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
class Looks {

    private static final Logger LOG = Logger.getLogger(Looks.class);

    private final List<StatusProbe> probes;
    private final ClusterStatuses statuses;
    private final KeyedTasks<ClusterName> tasks;

    Looks(@All List<StatusProbe> probes, ClusterStatuses statuses, KeyedTasksFactory background) {
        this.probes = probes;
        this.statuses = statuses;
        this.tasks = background.create("Checking the nodes of cluster");
    }

    int underway() {
        return tasks.runningKeys().size();
    }

    /** Starts a probe of the cluster or joins the running one. The future completes when the result is stored. */
    CompletableFuture<Void> at(Cluster cluster) {
        return tasks.submitOrJoin(cluster.name(), () -> look(cluster));
    }

    /** Starts a probe of the cluster unless one is running, without waiting for it. */
    void begin(Cluster cluster) {
        tasks.submitIfIdle(cluster.name(), () -> look(cluster));
    }

    private void look(Cluster cluster) {
        Instant began = statuses.now();
        Optional<StatusProbe> probe =
                probes.stream().filter(each -> each.probes(cluster)).findFirst();
        if (probe.isEmpty()) {
            statuses.unseen(
                    cluster,
                    began,
                    "this Convoy cannot check it, because "
                            + (cluster.access().isPresent()
                                    ? "it has no probe for this kind of cluster"
                                    : "the inventory does not say how to access it"));
            return;
        }
        keep(cluster, began, probe.orElseThrow());
    }

    private void keep(Cluster cluster, Instant began, StatusProbe probe) {
        List<ObservedNode> nodes;
        try {
            nodes = probe.probe(cluster);
        } catch (RuntimeException e) {
            LOG.debugf(e, "Convoy could not check cluster %s", cluster.name());
            statuses.unseen(cluster, began, String.valueOf(e.getMessage()));
            return;
        }
        statuses.seen(cluster, began, nodes);
    }
}
