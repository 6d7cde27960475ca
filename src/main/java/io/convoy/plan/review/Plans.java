package io.convoy.plan.review;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Counted;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.StoredCluster;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.Finding;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What people ask of plans: make, find, compare, approve. */
@ApplicationScoped
public class Plans {

    /** The word for a cluster's newest revision. */
    public static final String LATEST = "latest";

    private final InventoryStore inventory;
    private final Planners planners;
    private final PlanStore store;
    private final ApprovalStore approvals;
    private final PlanLedger ledger;
    private final List<PlanCheck> checks;

    Plans(
            InventoryStore inventory,
            Planners planners,
            PlanStore store,
            ApprovalStore approvals,
            PlanLedger ledger,
            @All List<PlanCheck> checks) {
        this.inventory = inventory;
        this.planners = planners;
        this.store = store;
        this.approvals = approvals;
        this.ledger = ledger;
        this.checks = checks;
    }

    /**
     * A plan that was asked for.
     *
     * @param created false where it is the revision that the cluster had already, because nothing differs
     */
    public record Made(PlanRevision revision, boolean created) {}

    /** Looks at the cluster and plans its move; takes as long as the cluster takes to answer, outside any transaction. */
    @Transactional(TxType.NOT_SUPPORTED)
    public Made make(ClusterName name, Actor by) {
        StoredCluster stored = inventory.get(name);
        ChangePlan plan = planners.of(stored.cluster()).plan(stored.fleet(), stored.cluster());
        List<Finding> further = checks.stream()
                .flatMap(check -> check.check(stored.cluster(), plan).stream())
                .toList();
        return ledger.keep(plan.with(further).withFacts(ProvisioningFacts.of(stored.cluster())), by);
    }

    /** Looks at the cluster and says who uses it now, one line each; absent where nobody can tell. Outside any transaction. */
    @Transactional(TxType.NOT_SUPPORTED)
    public Optional<List<String>> clients(Cluster cluster) {
        return cluster.target().isEmpty()
                ? Optional.empty()
                : planners.of(cluster).clients(cluster);
    }

    /** The revision of this number, or the newest for {@value #LATEST}; refuses where there is none. */
    @Transactional(dontRollbackOn = Refusal.class)
    public PlanRevision find(ClusterName cluster, String revision) {
        if (revision.equals(LATEST)) {
            return latest(cluster)
                    .orElseThrow(() -> Refusal.notFound(
                            "Cluster " + cluster + " has no plan yet. Create one with ./convoy plan " + cluster));
        }
        if (revision.equals("0")) {
            throw Refusal.notFound("Revision 1 is the first plan of cluster " + cluster + ": there is no earlier one");
        }
        if (!revision.matches("[1-9]\\d{0,8}")) {
            throw Refusal.notFound("'" + revision + "' is not a revision: write a number or '" + LATEST + "'");
        }
        return find(cluster, Integer.parseInt(revision));
    }

    @Transactional(dontRollbackOn = Refusal.class)
    public PlanRevision find(ClusterName cluster, int revision) {
        return ledger.find(cluster, revision);
    }

    @Transactional(dontRollbackOn = Refusal.class)
    public Optional<PlanRevision> latest(ClusterName cluster) {
        return store.latest(cluster);
    }

    /** Every revision of a cluster's plan, the newest first. */
    @Transactional
    public List<PlanRevision> revisions(ClusterName cluster) {
        return store.all(cluster);
    }

    /** What the later revision has changed. */
    @Transactional
    public PlanDifference difference(ClusterName cluster, int earlier, int later) {
        return PlanDifference.between(
                find(cluster, earlier).plan(), find(cluster, later).plan());
    }

    /** Looks at the cluster and judges whether the plan still fits it; outside any transaction. */
    @Transactional(TxType.NOT_SUPPORTED)
    public StalenessVerdict staleness(ClusterName name, int revision) {
        return staleness(ledger.find(name, revision));
    }

    /**
     * Approves a plan; the approval of any other revision ends. Refused with a conflict when the digest is not this plan's, when
     * the plan has blockers, and when the cluster has changed since, which names the changed facts.
     */
    @Transactional(TxType.NOT_SUPPORTED)
    public Approval approve(ClusterName name, int revision, Digest digest, String comment, Actor by) {
        PlanRevision plan = ledger.find(name, revision);
        refuseOtherDigest(plan, digest);
        refuseBlocked(plan);
        refuseStale(plan);
        return ledger.approve(plan, comment, by);
    }

    /** Takes the approval of this revision back; refused where it has none. */
    @Transactional
    public Approval withdraw(ClusterName name, int revision, Actor by) {
        return ledger.withdraw(find(name, revision), by)
                .orElseThrow(() -> Refusal.notFound(
                        "Revision " + revision + " of the plan of cluster " + name + " is not approved"));
    }

    /** The approval that stands, of whichever revision. */
    @Transactional
    public Optional<Approval> approval(ClusterName cluster) {
        return approvals.standing(cluster);
    }

    /** The approval that stands for each cluster that has one. */
    @Transactional
    public Map<ClusterName, Approval> standingApprovals() {
        return approvals.standing();
    }

    /** Every cluster for which a plan was ever made. */
    @Transactional
    public Set<ClusterName> planned() {
        return store.planned();
    }

    /** The approval of this revision, if it stands. */
    @Transactional
    public Optional<Approval> approval(ClusterName cluster, int revision) {
        return approvals.standing(cluster).filter(approval -> approval.revision() == revision);
    }

    /** Every approval ever given to plans of this cluster, the newest first. */
    @Transactional
    public List<Approval> approvals(ClusterName cluster) {
        return approvals.approvals(cluster);
    }

    private StalenessVerdict staleness(PlanRevision revision) {
        Cluster cluster = inventory.get(revision.cluster()).cluster();
        List<Fact> now = Stream.concat(
                        planners.of(cluster).facts(cluster).stream(), ProvisioningFacts.of(cluster).stream())
                .toList();
        return StalenessVerdict.of(revision.plan().facts(), now);
    }

    private static void refuseOtherDigest(PlanRevision plan, Digest digest) {
        if (!plan.digest().equals(digest)) {
            throw Refusal.conflict("Revision " + plan.revision() + " of the plan of cluster " + plan.cluster()
                    + " has the digest " + plan.digest() + ", not " + digest + ": review it and approve that digest");
        }
    }

    private static void refuseBlocked(PlanRevision plan) {
        List<Problem> blockers = plan.plan().findings().stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(finding -> Problem.at("", finding.subject() + ": " + finding.message() + " " + finding.remedy()))
                .toList();
        if (!blockers.isEmpty()) {
            throw Refusal.conflict(
                    "The plan of cluster " + plan.cluster() + " is blocked by " + Counted.of(blockers.size(), "finding")
                            + ": fix what it names and plan again",
                    blockers);
        }
    }

    private void refuseStale(PlanRevision plan) {
        StalenessVerdict verdict = staleness(plan);
        verdict.objection().ifPresent(objection -> {
            throw Refusal.conflict(
                    "Revision " + plan.revision() + " of the plan of cluster " + plan.cluster() + " is stale: "
                            + objection,
                    verdict.changed().stream()
                            .map(change -> Problem.at("/facts", change.toString()))
                            .toList());
        });
    }
}
