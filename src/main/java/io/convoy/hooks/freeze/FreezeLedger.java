package io.convoy.hooks.freeze;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.base.RunId;
import io.convoy.hooks.permits.ClusterLock;
import io.convoy.hooks.permits.FreezeState;
import io.convoy.hooks.permits.FreezeStore;
import io.convoy.hooks.permits.OperatorFreezeStore;
import io.convoy.hooks.permits.SchemaFreeze;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores and audits the state changes of runs' schema freezes. Each method commits its own transaction before it
 * returns.
 */
@ApplicationScoped
class FreezeLedger {

    private final FreezeStore freezes;
    private final OperatorFreezeStore operatorFreezes;
    private final OriginalStore originals;
    private final ClusterLock lock;
    private final AuditLog audit;
    private final Clock clock;

    FreezeLedger(
            FreezeStore freezes,
            OperatorFreezeStore operatorFreezes,
            OriginalStore originals,
            ClusterLock lock,
            AuditLog audit,
            Clock clock) {
        this.freezes = freezes;
        this.operatorFreezes = operatorFreezes;
        this.originals = originals;
        this.lock = lock;
        this.audit = audit;
        this.clock = clock;
    }

    @Transactional(TxType.REQUIRES_NEW)
    Optional<SchemaFreeze> of(ClusterName cluster) {
        return freezes.of(cluster);
    }

    @Transactional(TxType.REQUIRES_NEW)
    List<SchemaFreeze> all() {
        return freezes.all();
    }

    @Transactional(TxType.REQUIRES_NEW)
    boolean hasOperatorFreeze(ClusterName cluster) {
        return operatorFreezes.of(cluster).isPresent();
    }

    /** Stores the run's request for a freeze. No permit is granted or renewed after this method returns. */
    @Transactional(TxType.REQUIRES_NEW)
    void request(ClusterName cluster, RunId run, String reason) {
        lock.book(cluster);
        Optional<SchemaFreeze> standing = freezes.of(cluster);
        if (standing.isEmpty()) {
            freezes.insert(SchemaFreeze.requested(cluster, run, reason, now()));
            record("schema-freeze.requested", cluster, run, Map.of("reason", reason));
            return;
        }
        SchemaFreeze freeze = standing.orElseThrow();
        if (!freeze.belongsTo(run)) {
            throw Refusal.conflict("The schema of " + cluster + " is frozen by run " + freeze.run() + " ("
                    + freeze.reason() + "); run " + run + " can freeze it when that one has released it");
        }
        if (freeze.isReleasing()) {
            freezes.write(freeze.requestedAgain());
            record("schema-freeze.requested", cluster, run, Map.of("reason", reason));
        }
    }

    /** Throws if the run has no freeze, or if its freeze is being released. */
    @Transactional(TxType.REQUIRES_NEW)
    void checkMayBind(ClusterName cluster, RunId run) {
        if (required(cluster, run).isReleasing()) {
            throw Refusal.conflict("The schema freeze of " + cluster + " is being released: request it again");
        }
    }

    @Transactional(TxType.REQUIRES_NEW)
    void enforced(ClusterName cluster, RunId run, int nodes) {
        lock.book(cluster);
        SchemaFreeze freeze = required(cluster, run);
        if (freeze.state() == FreezeState.REQUESTED) {
            freezes.write(freeze.enforced(now()));
            record("schema-freeze.enforced", cluster, run, Map.of("nodes", nodes));
        }
    }

    /**
     * Marks the run's freeze as being released, so that it is not enforced again. Returns false if the run has no
     * freeze.
     */
    @Transactional(TxType.REQUIRES_NEW)
    boolean beginRelease(ClusterName cluster, RunId run) {
        lock.book(cluster);
        Optional<SchemaFreeze> own = freezes.of(cluster).filter(freeze -> freeze.belongsTo(run));
        own.filter(freeze -> !freeze.isReleasing()).map(SchemaFreeze::releasing).ifPresent(freezes::write);
        return own.isPresent();
    }

    /** Deletes the freeze and the stored original settings, except those of unreachable nodes. */
    @Transactional(TxType.REQUIRES_NEW)
    void released(ClusterName cluster, RunId run, Collection<String> unreachable, String why) {
        lock.book(cluster);
        freezes.remove(required(cluster, run));
        originals.forgetAllBut(cluster, unreachable);
        record("schema-freeze.released", cluster, run, Map.of("why", why, "notReached", List.copyOf(unreachable)));
    }

    /**
     * Ends the run's freeze but keeps the nodes' original settings, which are restored when the operator's freeze ends.
     */
    @Transactional(TxType.REQUIRES_NEW)
    void handOverToOperator(ClusterName cluster, RunId run, String why) {
        lock.book(cluster);
        freezes.remove(required(cluster, run));
        record(
                "schema-freeze.released",
                cluster,
                run,
                Map.of("why", why + "; an operator's freeze remains", "notReached", List.of()));
    }

    /**
     * Deletes the stored original settings of a cluster that no run has frozen, except those of nodes that are still
     * unreachable.
     */
    @Transactional(TxType.REQUIRES_NEW)
    void leftoversSettled(ClusterName cluster, Collection<String> unreachable) {
        lock.book(cluster);
        if (freezes.of(cluster).isEmpty()) {
            originals.forgetAllBut(cluster, unreachable);
        }
    }

    @Transactional(TxType.REQUIRES_NEW)
    void reapplied(ClusterName cluster, RunId run, List<String> nodes) {
        record("schema-freeze.reapplied", cluster, run, Map.of("nodes", nodes));
    }

    private SchemaFreeze required(ClusterName cluster, RunId run) {
        return freezes.of(cluster)
                .filter(freeze -> freeze.belongsTo(run))
                .orElseThrow(
                        () -> Refusal.conflict("Run " + run + " has no schema freeze of " + cluster + " (any more)"));
    }

    private void record(String act, ClusterName cluster, RunId run, Map<String, ?> details) {
        Map<String, Object> all = new TreeMap<>(details);
        all.put("run", run.toString());
        audit.record(Actor.CONVOY, act, "cluster:" + cluster, all);
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
