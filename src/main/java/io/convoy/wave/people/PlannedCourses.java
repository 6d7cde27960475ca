package io.convoy.wave.people;

import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.base.Refusal;
import io.convoy.plan.review.Approval;
import io.convoy.plan.review.PlanService;
import io.convoy.simulation.run.StepSchedule;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the step schedules of approved plans, so that each plan is read only once. If there are very many approvals,
 * no plan is read, because a request is waiting.
 */
@ApplicationScoped
class PlannedCourses {

    private static final int MOST = 2_000;

    private final PlanService plans;
    private final Map<Digest, StepSchedule> known = new ConcurrentHashMap<>();

    PlannedCourses(PlanService plans) {
        this.plans = plans;
    }

    /** Returns the schedule of each cluster whose approved plan is readable. */
    Map<ClusterName, StepSchedule> all() {
        Map<ClusterName, Approval> approvals = plans.findActiveApprovals();
        Map<ClusterName, StepSchedule> courses = new HashMap<>();
        if (approvals.size() <= MOST) {
            known.keySet()
                    .retainAll(approvals.values().stream().map(Approval::digest).toList());
            approvals.forEach((cluster, approval) -> of(approval).ifPresent(course -> courses.put(cluster, course)));
        }
        return courses;
    }

    private Optional<StepSchedule> of(Approval approval) {
        StepSchedule read = known.get(approval.digest());
        if (read != null) {
            return Optional.of(read);
        }
        try {
            StepSchedule course = StepSchedules.of(
                    plans.requireRevision(approval.cluster(), approval.revision()).plan().steps());
            known.put(approval.digest(), course);
            return Optional.of(course);
        } catch (Refusal e) {
            return Optional.empty();
        }
    }
}
