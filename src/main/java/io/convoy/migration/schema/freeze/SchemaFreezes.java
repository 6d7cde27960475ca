package io.convoy.migration.schema.freeze;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.schema.freeze.FreezeProgress.Enforced;
import io.convoy.migration.schema.freeze.FreezeProgress.NotEnforced;
import io.convoy.migration.schema.freeze.FreezeProgress.NotReleased;
import io.convoy.migration.schema.freeze.FreezeProgress.Released;
import io.convoy.migration.schema.freeze.FreezeProgress.WaitingForPermits;
import io.convoy.migration.schema.permits.ClusterLock;
import io.convoy.migration.schema.permits.Permit;
import io.convoy.migration.schema.permits.SchemaFreeze;
import io.convoy.migration.schema.permits.SchemaPermits;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Starts and ends schema freezes, during which no table of a cluster can be dropped or truncated. A <em>permit</em> is
 * a short-lived right to change tables, which a customer's job requests beforehand.
 *
 * <ol>
 * <li>The freeze is requested. From then on no permit is granted or renewed.
 * <li>The open permits are returned or expire.
 * <li>Each node's original guardrails are stored. Then every node is set to refuse drops, and the setting is verified.
 * <li>While the freeze is active, {@link FreezeReconciler} does the same for nodes that restart or join.
 * <li>On release, each node's original guardrails are restored and verified, and the freeze is deleted.
 * </ol>
 *
 * <p>On a cluster without guardrails, the roles' DROP permissions are stored, revoked and restored instead.
 *
 * <p>Every call can be repeated by any instance, even after a crash in the middle of it. The methods use their own
 * transactions and contact the cluster, so never call them inside a transaction.
 */
@ApplicationScoped
public class SchemaFreezes {

    private final FreezeLedger ledger;
    private final GuardrailManager guardrails;
    private final SchemaPermits permits;
    private final ClusterLock lock;

    SchemaFreezes(FreezeLedger ledger, GuardrailManager guardrails, SchemaPermits permits, ClusterLock lock) {
        this.ledger = ledger;
        this.guardrails = guardrails;
        this.permits = permits;
        this.lock = lock;
    }

    /**
     * Requests a schema freeze for the run and tries to enforce it on the nodes. Call this again until the result is
     * {@link Enforced} rather than {@link WaitingForPermits} or {@link NotEnforced}.
     */
    public FreezeProgress advance(Cluster cluster, RunId run, String reason) {
        requestFreeze(cluster.name(), run, reason);
        return enforce(cluster, run);
    }

    /**
     * Requests a schema freeze. After this method returns, no job is granted a permit to change the cluster's tables.
     *
     * @throws io.convoy.common.base.Refusal a conflict, if another run has frozen the cluster
     */
    public void requestFreeze(ClusterName cluster, RunId run, String reason) {
        ledger.requestFreeze(cluster, run, reason);
    }

    /** Returns the permits that have neither been returned nor expired, oldest first. */
    public List<Permit> listOpenPermits(ClusterName cluster) {
        return permits.listOpen(cluster);
    }

    /** Returns the freeze that a run holds on the cluster, if any. */
    public Optional<SchemaFreeze> find(ClusterName cluster) {
        return ledger.findFreeze(cluster);
    }

    /** Returns the guardrail values that the nodes had before a freeze changed them; empty if no values are saved. */
    public List<NodeGuardrails.GuardrailSetting> listOriginals(ClusterName cluster) {
        return guardrails.listOriginals(cluster);
    }

    /** Lists the reachable nodes whose guardrails refuse schema changes, although Convoy has stored no original values for them. */
    public List<String> listNodesFrozenWithoutOriginals(Cluster cluster) {
        return listNodesWithoutOriginals(
                cluster, node -> node.enforced() && !node.settings().isEmpty());
    }

    public List<String> listUnreachableNodesWithoutOriginals(Cluster cluster) {
        return listNodesWithoutOriginals(
                cluster, node -> node.unreachableReason().isPresent());
    }

    private List<String> listNodesWithoutOriginals(Cluster cluster, Predicate<NodeGuardrails> condition) {
        Set<String> stored = listOriginals(cluster.name()).stream()
                .map(NodeGuardrails.GuardrailSetting::node)
                .collect(Collectors.toSet());
        return guardrails.readGuardrails(cluster).stream()
                .filter(node -> condition.test(node) && !stored.contains(node.node()))
                .map(NodeGuardrails::node)
                .toList();
    }

    public StreamActivity readStreamActivity(Cluster cluster) {
        return guardrails.readStreamActivity(cluster);
    }

    /** Returns the freezes of all runs, ordered by cluster. */
    public List<SchemaFreeze> listActive() {
        return ledger.listFreezes();
    }

    /**
     * Makes every node refuse to drop tables, unless a job still holds a permit to change tables. The run must already
     * have requested the freeze.
     */
    public FreezeProgress enforce(Cluster cluster, RunId run) {
        return lock.withNodeLock(cluster.name(), () -> enforceUnderLock(cluster, run));
    }

    private FreezeProgress enforceUnderLock(Cluster cluster, RunId run) {
        ledger.requireEnforceable(cluster.name(), run);
        List<Permit> openPermits = listOpenPermits(cluster.name());
        if (!openPermits.isEmpty()) {
            return new WaitingForPermits(openPermits);
        }
        List<NodeGuardrails> nodeStates = guardrails.enforceFreeze(cluster, run);
        List<NodeGuardrails> unguardedNodes =
                nodeStates.stream().filter(node -> !node.enforced()).toList();
        if (nodeStates.isEmpty() || !unguardedNodes.isEmpty()) {
            return new NotEnforced(unguardedNodes);
        }
        ledger.markEnforced(cluster.name(), run, nodeStates.size(), NodeGuardrails.findWeakestProtection(nodeStates));
        return new Enforced(nodeStates);
    }

    /**
     * Ends the run's freeze. Returns {@link Released} (also if there was no freeze), {@link FreezeProgress.HandedOver}
     * or {@link NotReleased}.
     */
    public FreezeProgress release(Cluster cluster, RunId run) {
        return release(cluster, run, "released by its run");
    }

    /** Ends the run's freeze, and audits the reason. */
    public FreezeProgress release(Cluster cluster, RunId run, String reason) {
        // Record that the release has begun before waiting for the lock, so that the background reconciler stops
        // reapplying the freeze.
        return ledger.beginRelease(cluster.name(), run)
                ? lock.withNodeLock(cluster.name(), () -> releaseUnderLock(cluster, run, reason))
                : new Released(List.of());
    }

    /**
     * Ends the run's freeze if the condition holds. It is checked under the lock that {@link #enforce} needs, so a late
     * call cannot lift a freeze that the run has enforced again since.
     */
    public void releaseIf(Cluster cluster, RunId run, String reason, BooleanSupplier condition) {
        lock.withNodeLock(
                cluster.name(),
                () -> condition.getAsBoolean()
                        && releaseUnderLock(cluster, run, reason).isComplete());
    }

    private FreezeProgress releaseUnderLock(Cluster cluster, RunId run, String reason) {
        if (!ledger.beginRelease(cluster.name(), run)) {
            return new Released(List.of());
        }
        if (ledger.hasOperatorFreeze(cluster.name())) {
            ledger.handOverToOperator(cluster.name(), run, reason);
            return new FreezeProgress.HandedOver();
        }
        int restoredGrants = guardrails.restoreDropGrants(cluster);
        GuardrailRestoreResult result = guardrails.restoreOriginals(cluster);
        if (!result.unrestored().isEmpty()) {
            return new NotReleased(result.unrestored());
        }
        ledger.completeRelease(cluster.name(), run, result.unreachableNames(), reason);
        return new Released(result.unreachable(), restoredGrants);
    }
}
