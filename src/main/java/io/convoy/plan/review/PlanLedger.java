package io.convoy.plan.review;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.plan.model.ChangePlan;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Stores plan revisions and approvals, writing each change and its audit entry in one transaction. */
@ApplicationScoped
@Transactional(dontRollbackOn = Refusal.class)
class PlanLedger {

    private final PlanStore store;
    private final ApprovalStore approvals;
    private final PlanComments comments;
    private final AuditLog audit;
    private final Clock clock;

    PlanLedger(PlanStore store, ApprovalStore approvals, PlanComments comments, AuditLog audit, Clock clock) {
        this.store = store;
        this.approvals = approvals;
        this.comments = comments;
        this.audit = audit;
        this.clock = clock;
    }

    PlanRevision find(ClusterName cluster, int revision) {
        return store.find(cluster, revision)
                .orElseThrow(() -> Refusal.notFound("The plan of cluster " + cluster + " has no revision " + revision));
    }

    /** Stores the plan as a new revision, unless it equals the cluster's latest revision. */
    Plans.Made keep(ChangePlan plan, Actor by) {
        store.lock();
        int last = store.lastNumber(plan.cluster());
        Optional<PlanRevision> same = store.same(plan, last);
        if (same.isPresent()) {
            return new Plans.Made(same.get(), false);
        }
        PlanRevision made = store.add(plan, last + 1, by, clock.instant());
        record(by, "plan.made", made, Map.of("blocked", plan.isBlocked()));
        return new Plans.Made(made, true);
    }

    /**
     * Approves a revision and withdraws any earlier approval. Approving the same plan again creates a new approval,
     * which a second run requires.
     */
    Approval approve(PlanRevision plan, String comment, Actor by) {
        store.lock();
        comments.refuseOpen(plan.cluster());
        approvals.withdraw(plan.cluster(), by, clock.instant());
        Approval approval = approvals.approve(plan, comment, by, clock.instant());
        record(by, "plan.approved", plan, Map.of("comment", comment));
        return approval;
    }

    Optional<Approval> withdraw(PlanRevision plan, Actor by) {
        store.lock();
        boolean stands = approvals
                .standing(plan.cluster())
                .filter(approval -> approval.revision() == plan.revision())
                .isPresent();
        if (!stands) {
            return Optional.empty();
        }
        Optional<Approval> withdrawn = approvals.withdraw(plan.cluster(), by, clock.instant());
        record(by, "plan.approval-withdrawn", plan, Map.of());
        return withdrawn;
    }

    private void record(Actor by, String act, PlanRevision plan, Map<String, ?> more) {
        Map<String, Object> details = new TreeMap<>(more);
        details.put("revision", plan.revision());
        details.put("digest", plan.digest().value());
        audit.record(by, act, subject(plan.cluster()), details);
    }

    private static String subject(ClusterName cluster) {
        return "cluster:" + cluster;
    }
}
