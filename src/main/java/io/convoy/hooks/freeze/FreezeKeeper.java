package io.convoy.hooks.freeze;

import io.convoy.base.ClusterName;
import io.convoy.hooks.permits.ClusterLock;
import io.convoy.hooks.permits.FreezeState;
import io.convoy.hooks.permits.SchemaFreeze;
import io.convoy.inventory.model.Cluster;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.jboss.logging.Logger;

/** Enforces freezes on nodes that restart or join, and releases the freezes that their runs have abandoned. */
@ApplicationScoped
public class FreezeKeeper {

    private static final Logger LOG = Logger.getLogger(FreezeKeeper.class);

    private final FreezeLedger book;
    private final GuardedNodes nodes;
    private final SchemaFreezes freezes;
    private final OriginalStore originals;
    private final ClusterLock lock;

    FreezeKeeper(
            FreezeLedger book, GuardedNodes nodes, SchemaFreezes freezes, OriginalStore originals, ClusterLock lock) {
        this.book = book;
        this.nodes = nodes;
        this.freezes = freezes;
        this.originals = originals;
        this.lock = lock;
    }

    /**
     * Enforces the freeze on nodes that lack it.
     *
     * @param isPastFreezeStep whether the run already relies on the freeze, as it does after an override of the freeze step
     */
    public void maintain(Cluster cluster, SchemaFreeze freeze, boolean isPastFreezeStep) {
        if (freeze.state() == FreezeState.ENFORCED) {
            lock.nodesIfFree(cluster.name(), () -> keep(cluster));
        } else if (freeze.state() == FreezeState.REQUESTED && isPastFreezeStep) {
            freezes.enforce(cluster, freeze.run());
        }
    }

    public FreezeProgress releaseAbandoned(Cluster cluster, SchemaFreeze freeze) {
        return freezes.release(
                cluster, freeze.run(), "its run has ended or has passed the step that releases the freeze");
    }

    /** Lists the clusters with nodes that could not be reached when their freeze ended. */
    public List<ClusterName> listClustersWithLeftovers() {
        return originals.clustersLeftOver();
    }

    /** Enforces the freeze on the nodes that allow drops, and returns those nodes. */
    private List<String> keep(Cluster cluster) {
        // Read the freeze again under the lock, because its release may have started meanwhile.
        List<SchemaFreeze> enforced = book.of(cluster.name()).stream()
                .filter(freeze -> freeze.state() == FreezeState.ENFORCED)
                .toList();
        List<String> loose = enforced.isEmpty() ? List.of() : loose(nodes.look(cluster));
        if (!loose.isEmpty()) {
            SchemaFreeze freeze = enforced.get(0);
            List<String> stillLoose = loose(nodes.enforce(cluster, freeze.run()));
            report(cluster.name(), freeze, loose, stillLoose);
        }
        return loose;
    }

    private static List<String> loose(List<NodeGuard> seen) {
        return seen.stream().filter(NodeGuard::allowsDrops).map(NodeGuard::node).toList();
    }

    private void report(ClusterName cluster, SchemaFreeze freeze, List<String> loose, List<String> stillLoose) {
        List<String> bound =
                loose.stream().filter(node -> !stillLoose.contains(node)).toList();
        if (!bound.isEmpty()) {
            book.reapplied(cluster, freeze.run(), bound);
            LOG.infof("Froze the schema of cluster %s again on %s, which had restarted or joined", cluster, bound);
        }
        if (!stillLoose.isEmpty()) {
            LOG.errorf("The schema of cluster %s is frozen, but %s do not refuse drops", cluster, stillLoose);
        }
    }

    /** Restores the settings of nodes that were unreachable when their freeze ended. */
    public void settleLeftovers(Cluster cluster) {
        lock.nodesIfFree(cluster.name(), () -> settle(cluster));
    }

    private Restoration settle(Cluster cluster) {
        if (book.of(cluster.name()).isPresent() || book.hasOperatorFreeze(cluster.name())) {
            return Restoration.NOTHING;
        }
        Restoration restoration = nodes.settle(cluster);
        if (restoration.unrestored().isEmpty()) {
            book.leftoversSettled(cluster.name(), restoration.unreachableNames());
        }
        return restoration;
    }
}
