package io.convoy.program.scheduling.service;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.notes.LinkEstimate;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.GateClosure;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.program.rules.admission.Phase;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.simulation.run.StepSchedule;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Provides each cluster's steps for a simulation: those of its run or approved plan or, failing that, the typical steps
 * for its kind and size.
 */
@ApplicationScoped
class StepScheduleLoader {

    private final RunService runs;
    private final NoteStore notes;
    private final ApprovedScheduleCache approvedSchedules;

    StepScheduleLoader(RunService runs, NoteStore notes, ApprovedScheduleCache approvedSchedules) {
        this.notes = notes;
        this.runs = runs;
        this.approvedSchedules = approvedSchedules;
    }

    /** Returns the steps to simulate for each cluster, indexed like {@code roster.members()}. */
    List<StepSchedule> loadSchedules(
            ProgramRoster roster, ProgramSituation situation, Map<ClusterName, Run> latestRuns) {
        Map<ClusterName, StepSchedule> approved = approvedSchedules.schedulesByCluster(roster);
        List<StepSchedule> schedules = new ArrayList<>();
        for (ProgramMember member : roster.members()) {
            Optional<StepSchedule> activeSchedule = situation.progressOf(member).phase() == Phase.MOVING
                    ? scheduleOfActiveRun(
                            Objects.requireNonNull(latestRuns.get(member.cluster())), member, situation.now())
                    : Optional.empty();
            schedules.add(activeSchedule
                    .or(() -> Optional.ofNullable(approved.get(member.cluster())))
                    .orElseGet(() -> StepSchedule.withoutPlan(member.subject())));
        }
        return schedules;
    }

    /**
     * Returns the run's steps for a simulation, positioned at the step that the run has reached. The result is empty if
     * the run is not at a step or its stored plan cannot be parsed.
     */
    private Optional<StepSchedule> scheduleOfActiveRun(Run run, ProgramMember member, Instant now) {
        List<RunReport.StepReport> steps = runs.listSteps(run);
        if (!(run.state() instanceof RunState.Active state) || steps.isEmpty()) {
            return Optional.empty();
        }
        List<PlannedStep> planned =
                steps.stream().map(RunReport.StepReport::planned).toList();
        StepSchedule fullSchedule = StepSchedule.ofPlan(
                LinkEstimate.find(notes.open(run.id()))
                        .map(link -> link.applyTo(planned))
                        .orElse(planned),
                member.subject());
        return Optional.of(fullSchedule.withPosition(state.step(), elapsedInStep(steps.get(state.step()), now)));
    }

    private static Duration elapsedInStep(RunReport.StepReport step, Instant now) {
        return step.attempts().stream()
                // A client gate that has never been open has not begun its work.
                .filter(attempt ->
                        attempt.findGateClosure().map(GateClosure::wasOpen).orElse(true))
                .map(Attempt::startedAt)
                .max(Instant::compareTo)

                // Report at least 1 ms for a step that has begun, because an elapsed time of zero means "not begun".
                .map(startedAt -> now.isAfter(startedAt) ? Duration.between(startedAt, now) : Duration.ofMillis(1))
                .orElse(Duration.ZERO);
    }
}
