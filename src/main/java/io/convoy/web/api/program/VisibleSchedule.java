package io.convoy.web.api.program;

import io.convoy.program.assessment.AssessmentService;
import io.convoy.program.assessment.Readiness;
import io.convoy.program.scheduling.service.ProgramSchedule;
import io.convoy.program.scheduling.service.ScheduleService;
import io.convoy.program.scheduling.service.ScheduleSnapshot;
import io.convoy.web.api.http.CallerPermissions;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/**
 * Provides the schedule as the caller may see it. A caller without access to the whole fleet gets only the dates of its
 * own clusters, and totals computed from those clusters.
 */
@ApplicationScoped
public class VisibleSchedule {

    private final ScheduleService schedules;
    private final CallerPermissions permissions;
    private final AssessmentService assessments;

    VisibleSchedule(ScheduleService schedules, CallerPermissions permissions, AssessmentService assessments) {
        this.assessments = assessments;
        this.schedules = schedules;
        this.permissions = permissions;
    }

    public ProgramSchedule load() {
        ProgramSchedule schedule = schedules.current();
        return permissions.canSeeAllClusters()
                ? schedule
                : schedule.restrictTo(permissions::canSeeCluster, CallerPermissions.REDACTED_REASON);
    }

    /** Returns the readiness of the visible clusters of one wave, or of all waves. */
    public Readiness loadReadiness(Optional<String> wave) {
        ScheduleSnapshot snapshot = schedules.currentSnapshot();
        return assessments.readReadiness(
                snapshot.roster(),
                snapshot.situation(),
                member -> permissions.canSeeCluster(member.cluster())
                        && wave.map(member.wave().name()::equals).orElse(true));
    }
}
