package io.convoy.hooks.freeze;

import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import io.convoy.hooks.freeze.FreezeProgress.Enforced;
import io.convoy.hooks.freeze.FreezeProgress.NotEnforced;
import io.convoy.hooks.freeze.FreezeProgress.NotReleased;
import io.convoy.hooks.freeze.FreezeProgress.Released;
import io.convoy.hooks.freeze.FreezeProgress.WaitingForPermits;
import io.convoy.hooks.permits.ClusterLock;
import io.convoy.hooks.permits.Permit;
import io.convoy.hooks.permits.SchemaFreeze;
import io.convoy.hooks.permits.SchemaPermits;
import io.convoy.inventory.model.Cluster;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;

/**
 * Starts and ends schema freezes, during which no table of a cluster can be dropped or truncated.
 *
 * <ol>
 * <li>The freeze is requested. From then on no permit is granted or renewed.
 * <li>The open permits are returned or expire.
 * <li>Each node's original guardrails are stored. Then every node is set to refuse drops, and the setting is verified.
 * <li>While the freeze is active, {@link FreezeReconciler} does the same for nodes that restart or join.
 * <li>On release, each node's original guardrails are restored and verified, and the freeze is deleted.
 * </ol>
 *
 * <p>Every call can be repeated by any instance, even after a crash in the middle of it. The methods use their own
 * transactions and contact the cluster, so never call them inside a transaction.
 */
@ApplicationScoped
public class SchemaFreezes {

    private final FreezeLedger book;
    private final GuardedNodes nodes;
    private final SchemaPermits permits;
    private final ClusterLock lock;

    SchemaFreezes(FreezeLedger book, GuardedNodes nodes, SchemaPermits permits, ClusterLock lock) {
        this.book = book;
        this.nodes = nodes;
        this.permits = permits;
        this.lock = lock;
    }

    /**
     * Advances the freeze as far as possible now. Returns {@link WaitingForPermits}, {@link NotEnforced} or {@link
     * Enforced}.
     */
    public FreezeProgress advance(Cluster cluster, RunId run, String reason) {
        request(cluster.name(), run, reason);
        return enforce(cluster, run);
    }

    /**
     * Requests a freeze. No permit is granted after this method returns.
     *
     * @throws io.convoy.base.Refusal a conflict, if another run has frozen the cluster
     */
    public void request(ClusterName cluster, RunId run, String reason) {
        book.request(cluster, run, reason);
    }

    /** Returns the permits that have neither been returned nor expired, oldest first. */
    public List<Permit> openPermits(ClusterName cluster) {
        return permits.open(cluster);
    }

    /** Returns the freeze that a run holds on the cluster, if any. */
    public Optional<SchemaFreeze> find(ClusterName cluster) {
        return book.of(cluster);
    }

    /** Returns the guardrails that the nodes had before a freeze changed them; empty if none has. */
    public List<NodeGuard.Setting> listOriginals(ClusterName cluster) {
        return nodes.listOriginals(cluster);
    }

    /** Returns the freezes of all runs, ordered by cluster. */
    public List<SchemaFreeze> standing() {
        return book.all();
    }

    /** Makes every node refuse drops, provided that no permit is open. The freeze must have been requested. */
    public FreezeProgress enforce(Cluster cluster, RunId run) {
        return lock.nodes(cluster.name(), () -> enforceAlone(cluster, run));
    }

    private FreezeProgress enforceAlone(Cluster cluster, RunId run) {
        book.checkMayBind(cluster.name(), run);
        List<Permit> open = openPermits(cluster.name());
        if (!open.isEmpty()) {
            return new WaitingForPermits(open);
        }
        List<NodeGuard> bound = nodes.enforce(cluster, run);
        List<NodeGuard> unbound =
                bound.stream().filter(node -> !node.enforced()).toList();
        if (bound.isEmpty() || !unbound.isEmpty()) {
            return new NotEnforced(unbound);
        }
        book.enforced(cluster.name(), run, bound.size());
        return new Enforced(bound);
    }

    /**
     * Ends the run's freeze. Returns {@link Released} (also if there was no freeze), {@link FreezeProgress.HandedOver}
     * or {@link NotReleased}.
     */
    public FreezeProgress release(Cluster cluster, RunId run) {
        return release(cluster, run, "released by its run");
    }

    FreezeProgress release(Cluster cluster, RunId run, String why) {
        // Mark the release before waiting for the lock, so that the reconciler stops reapplying the freeze.
        return book.beginRelease(cluster.name(), run)
                ? lock.nodes(cluster.name(), () -> releaseAlone(cluster, run, why))
                : new Released(List.of());
    }

    private FreezeProgress releaseAlone(Cluster cluster, RunId run, String why) {
        if (!book.beginRelease(cluster.name(), run)) {
            return new Released(List.of());
        }
        if (book.hasOperatorFreeze(cluster.name())) {
            book.handOverToOperator(cluster.name(), run, why);
            return new FreezeProgress.HandedOver();
        }
        Restoration restoration = nodes.restore(cluster);
        if (!restoration.unrestored().isEmpty()) {
            return new NotReleased(restoration.unrestored());
        }
        book.released(cluster.name(), run, restoration.unreachableNames(), why);
        return new Released(restoration.unreachable());
    }
}
