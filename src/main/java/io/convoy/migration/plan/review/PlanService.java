package io.convoy.migration.plan.review;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Plurals;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.model.UndiscoveredFact;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.StoredCluster;
import io.convoy.inventory.store.TargetHistory;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.Finding;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates, finds, compares and approves change plans, each of which lists the steps that migrate one cluster.
 *
 * <p>A plan records facts, which are the cluster properties that it relies on, and findings, which are the results of
 * the planner's checks. It is stale once a significant fact has changed.
 */
@ApplicationScoped
public class PlanService {

    /** The revision name that selects a cluster's newest revision. */
    public static final String LATEST = "latest";

    private final InventoryStore inventory;
    private final TargetHistory targets;
    private final PlannerRegistry planners;
    private final PlanStore store;
    private final ApprovalStore approvals;
    private final PlanLedger ledger;
    private final StartObjections objections;
    private final List<PlanCheck> checks;

    PlanService(
            InventoryStore inventory,
            TargetHistory targets,
            PlannerRegistry planners,
            PlanStore store,
            ApprovalStore approvals,
            PlanLedger ledger,
            StartObjections objections,
            @All List<PlanCheck> checks) {
        this.inventory = inventory;
        this.targets = targets;
        this.planners = planners;
        this.store = store;
        this.approvals = approvals;
        this.ledger = ledger;
        this.objections = objections;
        this.checks = checks;
    }

    /**
     * The result of a planning request.
     *
     * @param created false if the plan equals the cluster's latest revision, which is then returned
     */
    public record PlanningResult(PlanRevision revision, boolean created) {}

    /**
     * Inspects the cluster, plans its migration and stores the plan. Planning runs outside any transaction, because it
     * waits for the cluster.
     */
    @Transactional(TxType.NOT_SUPPORTED)
    public PlanningResult createPlan(ClusterName name, Actor actor) {
        return ledger.saveIfChanged(draftPlan(inventory.get(name)), actor);
    }

    /** Inspects the cluster and plans its migration, without storing the plan. */
    @Transactional(TxType.NOT_SUPPORTED)
    public ChangePlan draftPlan(StoredCluster stored) {
        List<UndiscoveredFact> open = UndiscoveredFact.listOpen(stored.cluster());
        if (!open.isEmpty() && !SimulatedClusters.hasRehearsalTarget(stored.cluster())) {
            throw Refusal.conflict("The inventory lacks the " + UndiscoveredFact.describe(open) + " of '"
                    + stored.cluster().name() + "'. Run convoy assess, then convoy assess --adopt");
        }
        ChangePlan plan = planners.requirePlannerFor(stored.cluster()).createPlan(stored.fleet(), stored.cluster());
        List<Finding> extraFindings = checks.stream()
                .flatMap(check -> check.checkPlan(stored.cluster(), plan).stream())
                .toList();
        return plan.withFindings(extraFindings).withFacts(TargetFacts.of(stored.cluster()));
    }

    /**
     * Describes the cluster's current clients, one line each, or returns empty if they cannot be determined. This
     * contacts the cluster, outside any transaction.
     */
    @Transactional(TxType.NOT_SUPPORTED)
    public Optional<List<String>> describeClients(Cluster cluster) {
        return cluster.target().isEmpty()
                ? Optional.empty()
                : planners.requirePlannerFor(cluster).describeClients(cluster);
    }

    /**
     * Returns the revision with the given number, or the newest for {@value #LATEST}. An unknown revision is rejected
     * as not found.
     */
    @Transactional(dontRollbackOn = Refusal.class)
    public PlanRevision requireRevision(ClusterName cluster, String revision) {
        if (revision.equals(LATEST)) {
            return findLatest(cluster)
                    .orElseThrow(() -> Refusal.notFound(
                            "Cluster " + cluster + " has no plan yet. Create one with convoy plan " + cluster));
        }
        if (revision.equals("0")) {
            throw Refusal.notFound("Revision 1 is the first plan of cluster " + cluster + ": there is no earlier one");
        }
        if (!revision.matches("[1-9]\\d{0,8}")) {
            throw Refusal.notFound("'" + revision + "' is not a revision: write a number or '" + LATEST + "'");
        }
        return requireRevision(cluster, Integer.parseInt(revision));
    }

    @Transactional(dontRollbackOn = Refusal.class)
    public PlanRevision requireRevision(ClusterName cluster, int revision) {
        return ledger.requireRevision(cluster, revision);
    }

    @Transactional(dontRollbackOn = Refusal.class)
    public Optional<PlanRevision> findLatest(ClusterName cluster) {
        return store.findLatest(cluster);
    }

    /** Returns all revisions of a cluster's plan, newest first. */
    @Transactional
    public List<PlanRevision> listRevisions(ClusterName cluster) {
        return store.findRevisions(cluster);
    }

    /**
     * Checks whether the cluster properties that a plan relies on have changed since planning. This contacts the live
     * cluster, so it runs outside any transaction.
     */
    @Transactional(TxType.NOT_SUPPORTED)
    public StalenessVerdict checkStaleness(ClusterName name, int revision) {
        return checkStaleness(ledger.requireRevision(name, revision));
    }

    /**
     * Approves a plan revision and withdraws the approval of any other revision. The request is rejected with a
     * conflict if:
     *
     * <ul>
     * <li>{@code digest} does not match the revision's content;
     * <li>the plan has blocking findings; or
     * <li>the cluster has changed since planning. The error then lists the changes.
     * </ul>
     */
    @Transactional(TxType.NOT_SUPPORTED)
    public Approval approvePlan(ClusterName name, int revision, Digest digest, String comment, Actor actor) {
        return ledger.recordApproval(requireApprovable(name, revision, digest), comment, actor);
    }

    /**
     * Like {@link #approvePlan}, but rejects a revision that is not the latest, and changes nothing if the revision is
     * already approved. It is therefore safe to repeat.
     */
    @Transactional(TxType.NOT_SUPPORTED)
    public Approval approveLatestPlan(ClusterName name, int revision, Digest digest, String comment, Actor actor) {
        return ledger.recordApprovalOfLatest(requireApprovable(name, revision, digest), comment, actor);
    }

    private PlanRevision requireApprovable(ClusterName name, int revision, Digest digest) {
        PlanRevision plan = ledger.requireRevision(name, revision);
        requireMatchingDigest(plan, digest);
        requireNoBlockers(plan);
        requireNotStale(plan);
        return plan;
    }

    /** Returns the approved revision that precedes the given one. The request is rejected if there is none. */
    @Transactional(dontRollbackOn = Refusal.class)
    public PlanRevision requireEarlierApprovedRevision(PlanRevision newer) {
        return approvals
                .findActive(newer.cluster())
                .filter(approval -> approval.revision() < newer.revision())
                .map(approval -> requireRevision(newer.cluster(), approval.revision()))
                .orElseThrow(() -> Refusal.conflict("No revision of the plan of cluster " + newer.cluster() + " before "
                        + newer.revision() + " is approved, so there is none to keep"));
    }

    /**
     * Declines the latest revision, so that the cluster's run uses the earlier, approved one. The approval itself is
     * unchanged, and the approved plan is still checked for staleness before the run starts.
     *
     * @param digest the digest of {@code newer} as the reviewer saw it
     */
    public Approval keepApproval(
            PlanRevision approved, PlanRevision newer, Digest digest, String comment, Actor actor) {
        requireMatchingDigest(newer, digest);
        return ledger.declineRevision(newer, approved, comment, actor);
    }

    /**
     * Returns the approved clusters that a newer revision, an open comment or the four-eyes rule keeps from starting.
     * Clusters that have already started are not filtered out.
     */
    @Transactional
    public Map<ClusterName, StartObjection> findStartObjections() {
        return objections.findAll();
    }

    /**
     * Locks the cluster's plan revisions, approvals and comments until the caller's transaction ends. The call waits
     * for transactions that are changing them. To avoid deadlocks, take this lock before any other.
     */
    @Transactional(TxType.MANDATORY)
    public void lockPlans(ClusterName cluster) {
        store.lockCluster(cluster);
    }

    /** Returns the header of each cluster's latest revision, without parsing any plan. */
    @Transactional
    public Map<ClusterName, PlanHeader> findLatestHeaders() {
        return store.findLatestHeaders();
    }

    /** Withdraws the approval of a revision. The request is rejected if the revision is not approved. */
    @Transactional
    public Approval withdrawApproval(ClusterName name, int revision, Actor actor) {
        return ledger.withdrawApproval(requireRevision(name, revision), actor)
                .orElseThrow(() -> Refusal.notFound(
                        "Revision " + revision + " of the plan of cluster " + name + " is not approved"));
    }

    /** Returns the cluster's active approval, whichever revision it is for. */
    @Transactional
    public Optional<Approval> findActiveApproval(ClusterName cluster) {
        return approvals.findActive(cluster);
    }

    /** Returns the active approval of every cluster that has one. */
    @Transactional
    public Map<ClusterName, Approval> findActiveApprovals() {
        return approvals.findAllActive();
    }

    /** Returns every cluster for which a plan was ever made. */
    @Transactional
    public Set<ClusterName> findPlannedClusters() {
        return store.findPlannedClusters();
    }

    /** Returns the cluster's active approval if it is for the given revision. */
    @Transactional
    public Optional<Approval> findActiveApproval(ClusterName cluster, int revision) {
        return approvals.findActive(cluster).filter(approval -> approval.revision() == revision);
    }

    /** Returns all approvals of the cluster's plans, including withdrawn ones, newest first. */
    @Transactional
    public List<Approval> listApprovals(ClusterName cluster) {
        return approvals.findHistory(cluster);
    }

    /** Returns whether the cluster's target is still the one that was approved, without contacting the cluster. */
    @Transactional(dontRollbackOn = Refusal.class)
    public boolean coversCurrentTarget(Approval approval) {
        PlanRevision revision = ledger.requireRevision(approval.cluster(), approval.revision());
        return FactChange.between(
                        TargetFacts.select(revision.plan().facts()),
                        readTargetFacts(
                                revision, inventory.get(approval.cluster()).cluster()))
                .isEmpty();
    }

    /** Returns who has edited the cluster's target, directly or through a rule. */
    public List<Actor> listTargetEditors(ClusterName cluster) {
        return targets.listEditors(cluster);
    }

    private List<Fact> readTargetFacts(PlanRevision revision, Cluster cluster) {
        return TargetFacts.readCurrent(
                revision.plan().facts(),
                cluster,
                () -> targets.hasChangedSince(revision.cluster(), revision.createdAt()));
    }

    private StalenessVerdict checkStaleness(PlanRevision revision) {
        Cluster cluster = inventory.get(revision.cluster()).cluster();
        List<Fact> currentFacts = Stream.concat(
                        planners.requirePlannerFor(cluster).readFactsFor(revision.plan(), cluster).stream(),
                        readTargetFacts(revision, cluster).stream())
                .toList();
        return StalenessVerdict.of(revision.plan().facts(), currentFacts);
    }

    private static void requireMatchingDigest(PlanRevision plan, Digest digest) {
        if (!plan.digest().equals(digest)) {
            throw Refusal.conflict("Revision " + plan.revision() + " of the plan of cluster " + plan.cluster()
                    + " has the digest " + plan.digest() + ", not " + digest + ": review it and approve that digest");
        }
    }

    private static void requireNoBlockers(PlanRevision plan) {
        List<Problem> blockers = plan.plan().findings().stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(finding -> Problem.at("", finding.subject() + ": " + finding.message() + " " + finding.remedy()))
                .toList();
        if (!blockers.isEmpty()) {
            throw Refusal.conflict(
                    "The plan of cluster " + plan.cluster() + " is blocked by "
                            + Plurals.format(blockers.size(), "finding") + ": fix what it names and plan again",
                    blockers);
        }
    }

    private void requireNotStale(PlanRevision plan) {
        StalenessVerdict verdict = checkStaleness(plan);
        verdict.findRejectionReason().ifPresent(reason -> {
            throw Refusal.conflict(
                    "Revision " + plan.revision() + " of the plan of cluster " + plan.cluster() + " is stale: "
                            + reason,
                    verdict.changed().stream()
                            .map(change -> Problem.at("/facts", change.toString()))
                            .toList());
        });
    }
}
