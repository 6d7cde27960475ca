package io.convoy.program.scheduling.service;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Refusal;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.review.Approval;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.simulation.run.StepSchedule;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the steps and expected durations of approved plans for simulations, so that each plan is read only once. With
 * more than {@code MAX_APPROVALS} approvals, no plans are read at all, because reading that many would take too long
 * for one HTTP request.
 */
@ApplicationScoped
class ApprovedScheduleCache {

    private static final int MAX_APPROVALS = 2_000;

    private final PlanService plans;
    private final Map<Digest, CachedSchedule> schedulesByDigest = new ConcurrentHashMap<>();

    private record CachedSchedule(GateWaits gates, StepSchedule schedule) {}

    ApprovedScheduleCache(PlanService plans) {
        this.plans = plans;
    }

    /**
     * Returns the steps to simulate for each cluster that has an approved plan, skipping plans that cannot be parsed.
     */
    Map<ClusterName, StepSchedule> schedulesByCluster(ProgramRoster roster) {
        Map<ClusterName, Approval> approvals = plans.findActiveApprovals();
        Map<ClusterName, StepSchedule> schedules = new HashMap<>();
        if (approvals.size() <= MAX_APPROVALS) {
            schedulesByDigest
                    .keySet()
                    .retainAll(approvals.values().stream().map(Approval::digest).toList());
            approvals.forEach((cluster, approval) -> roster.findMember(cluster)
                    .flatMap(member -> findSchedule(approval, member.subject()))
                    .ifPresent(schedule -> schedules.put(cluster, schedule)));
        }
        return schedules;
    }

    private Optional<StepSchedule> findSchedule(Approval approval, SchedulingSubject subject) {
        GateWaits gates = subject.estimate().gates();
        CachedSchedule cached = schedulesByDigest.get(approval.digest());
        if (cached != null && cached.gates().equals(gates)) {
            return Optional.of(cached.schedule());
        }
        try {
            StepSchedule schedule = StepSchedule.ofPlan(
                    plans.requireRevision(approval.cluster(), approval.revision())
                            .plan()
                            .steps(),
                    subject);
            schedulesByDigest.put(approval.digest(), new CachedSchedule(gates, schedule));
            return Optional.of(schedule);
        } catch (Refusal e) {
            return Optional.empty();
        }
    }
}
