package io.convoy.wave.state;

import io.convoy.base.ClusterName;
import io.convoy.plan.review.StartObjection;
import java.util.Map;
import java.util.Set;

/**
 * The review status of every cluster's change plan. It does not hold the plans' content.
 *
 * @param planned the clusters that have a plan
 * @param blocked the clusters whose latest revision has a blocking finding
 * @param approved the clusters that have an active approval
 * @param objections what a reviewer must decide before an approved plan may start
 * @param failedChecks for each cluster whose approved plan failed the check made just before a run starts, the reason
 */
public record PlanStatuses(
        Set<ClusterName> planned,
        Set<ClusterName> blocked,
        Set<ClusterName> approved,
        Map<ClusterName, StartObjection> objections,
        Map<ClusterName, String> failedChecks) {

    /**
     * Returns the state of a cluster's plan.
     *
     * @param isWithheld whether the plan's status keeps the cluster from starting; for an approved plan, this means
     *     that a newer revision or an open comment awaits a reviewer
     */
    PlanState stateOf(ClusterName cluster, boolean isWithheld) {
        if (!planned.contains(cluster)) {
            return PlanState.NONE;
        }
        if (approved.contains(cluster) && !isWithheld) {
            return failedChecks.containsKey(cluster) ? PlanState.BLOCKED : PlanState.APPROVED;
        }
        return blocked.contains(cluster) && !approved.contains(cluster) ? PlanState.BLOCKED : PlanState.IN_REVIEW;
    }

    String describeBlocker(ClusterName cluster) {
        return failedChecks.getOrDefault(cluster, "Its plan has a blocking finding");
    }
}
