package io.convoy.program.scheduling.admission;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Reason;
import io.convoy.common.base.Refusal;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.review.Approval;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.migration.plan.review.StartObjection;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Provides the stored plans and their approvals to the code that decides which clusters may start. */
@ApplicationScoped
public class ApprovedPlans {

    private final PlanService plans;
    private final OperatorCoverageCheck operatorCoverage;

    ApprovedPlans(PlanService plans, OperatorCoverageCheck operatorCoverage) {
        this.plans = plans;
        this.operatorCoverage = operatorCoverage;
    }

    Optional<Approval> findApproval(ClusterName cluster) {
        return plans.findActiveApproval(cluster);
    }

    boolean isTargetApproved(ClusterName cluster) {
        return findApproval(cluster).filter(plans::coversCurrentTarget).isPresent();
    }

    /** Keeps the cluster's plan revisions, approval and comments unchanged until the caller's transaction ends. */
    void lockPlans(ClusterName cluster) {
        plans.lockPlans(cluster);
    }

    /** Returns why the cluster must wait for a reviewer although its plan is approved. */
    public Optional<StartObjection> findObjection(ClusterName cluster) {
        return Optional.ofNullable(plans.findStartObjections().get(cluster));
    }

    /** Reads which clusters currently have a plan and an approval. */
    PlanStatusSnapshot snapshot() {
        return new PlanStatusSnapshot(
                plans.findPlannedClusters(), plans.findActiveApprovals(), plans.findStartObjections());
    }

    /** Contacts the live cluster and returns why its approved plan is stale, or empty if the plan is up to date. */
    public Optional<String> findStaleness(ClusterName cluster) {
        try {
            return findApproval(cluster)
                    .map(approval -> plans.checkStaleness(cluster, approval.revision()))
                    .flatMap(verdict -> verdict.hasUnreadableCluster()
                            ? Optional.of(
                                    "the cluster cannot be read, so its plan could not be checked: restore Convoy's access to it")
                            : verdict.findRejectionReason());
        } catch (Refusal e) {
            return Optional.of(e.detail());
        }
    }

    /**
     * Returns the first blocking finding of the cluster's latest plan, or empty if there is no such finding or no plan.
     */
    public Optional<String> findBlocker(ClusterName cluster) {
        return plans.findLatest(cluster).stream()
                .flatMap(revision -> revision.plan().findings().stream())
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .findFirst()
                .map(finding -> finding.subject() + ": " + finding.message() + " " + finding.remedy());
    }

    /**
     * Describes an action that the cluster's plan needs but that no operator is permitted to perform: approving the
     * plan or answering a manual step. Returns empty if there is none.
     */
    public Optional<Reason> findMissingOperators(ClusterName cluster) {
        return operatorCoverage.findMissingOperators(cluster);
    }

    /** The clusters that have a plan, and their active approvals, at one point in time. */
    record PlanStatusSnapshot(
            Set<ClusterName> plannedClusters,
            Map<ClusterName, Approval> approvals,
            Map<ClusterName, StartObjection> objections) {

        /** Returns why the cluster has no plan that can be run, or empty if it has one. */
        Optional<Reason> findObstacle(ClusterName cluster) {
            if (approvals.containsKey(cluster)) {
                return Optional.ofNullable(objections.get(cluster)).map(objection -> Reason.of(objection.describe()));
            }
            return Optional.of(
                    plannedClusters.contains(cluster)
                            ? new Reason(
                                    "Its plan is not approved",
                                    "review it (convoy review " + cluster + ") and approve it")
                            : new Reason(
                                    "It has no plan", "create one (convoy plan " + cluster + ") and get it approved"));
        }
    }
}
