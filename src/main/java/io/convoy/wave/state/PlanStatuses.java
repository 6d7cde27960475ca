package io.convoy.wave.state;

import io.convoy.base.ClusterName;
import io.convoy.plan.review.StartObjection;
import java.util.Map;
import java.util.Set;

/**
 * What is known about the plans of all clusters, without reading any plan.
 *
 * @param planned the clusters that have a plan
 * @param blocked the clusters whose latest revision has a blocking finding
 * @param approved the clusters that have an active approval
 * @param objections what a reviewer must decide before an approved plan may start
 * @param failedChecks why the last check before a cluster's start rejected its approved plan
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
     * @param isWithheld whether the plan keeps the cluster from starting, which an approved one does while a reviewer must decide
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
