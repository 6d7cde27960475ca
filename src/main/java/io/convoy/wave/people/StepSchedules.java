package io.convoy.wave.people;

import io.convoy.base.ClusterName;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.execution.store.RunReport;
import io.convoy.plan.model.GeneralStep;
import io.convoy.plan.model.PlannedStep;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.model.Member;
import io.convoy.simulation.run.Leg;
import io.convoy.simulation.run.StepSchedule;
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
class StepSchedules {

    private static final double SPREAD = 1.6;

    private final RunService runs;
    private final PlannedCourses planned;

    StepSchedules(RunService runs, PlannedCourses planned) {
        this.runs = runs;
        this.planned = planned;
    }

    static StepSchedule of(List<PlannedStep> steps) {
        return StepSchedule.of(steps.stream().map(StepSchedules::leg).toList());
    }

    /** Returns the schedule of each cluster, in roster order. */
    List<StepSchedule> of(Roster roster, Situation situation) {
        Map<ClusterName, Run> latest = runs.latestByCluster();
        Map<ClusterName, StepSchedule> approved = planned.all();
        List<StepSchedule> courses = new ArrayList<>();
        for (Member member : roster.members()) {
            Optional<StepSchedule> begun = situation.of(member).phase() == Phase.MOVING
                    ? begun(Objects.requireNonNull(latest.get(member.cluster())), situation.now())
                    : Optional.empty();
            courses.add(begun.or(() -> Optional.ofNullable(approved.get(member.cluster())))
                    .orElseGet(() -> StepSchedule.usual(
                            member.subject(), roster.program().paceOrUsual())));
        }
        return courses;
    }

    /**
     * Returns the run's schedule at its current position, or empty if the run is not at a step or its plan is
     * unreadable.
     */
    private Optional<StepSchedule> begun(Run run, Instant now) {
        List<RunReport.StepReport> steps = runs.listSteps(run);
        if (!(run.state() instanceof RunState.Active at) || steps.isEmpty()) {
            return Optional.empty();
        }
        StepSchedule whole =
                of(steps.stream().map(RunReport.StepReport::planned).toList());
        return Optional.of(whole.standingAt(at.step(), elapsed(steps.get(at.step()), now)));
    }

    private static Duration elapsed(RunReport.StepReport step, Instant now) {
        return step.attempts().stream()
                .map(Attempt::startedAt)
                .max(Instant::compareTo)
                .map(began -> Duration.between(began, now))
                .orElse(Duration.ZERO);
    }

    private static Leg leg(PlannedStep planned) {
        return interrupted(planned).in(planned.phase());
    }

    private static Leg interrupted(PlannedStep planned) {
        String step = planned.id().value();
        if (planned.apply() instanceof GeneralStep.PointOfNoReturn) {
            return Leg.ofNoReturn(step, planned.expected());
        }
        return planned.apply().canBeInterrupted()
                ? Leg.interruptible(step, planned.expected(), SPREAD)
                : Leg.atomic(step, planned.expected(), SPREAD);
    }
}
