package io.convoy.program.scheduling.admission;

import io.convoy.common.base.Reason;
import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.execution.store.Amendment;
import io.convoy.migration.execution.store.AmendmentStore;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlanOutline;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.NextStep;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.StepAdmission;
import io.convoy.program.rules.admission.WithholdReason;
import io.convoy.program.rules.model.LimitMeasure;
import io.convoy.program.rules.model.ProgramMember;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Determines, for display, why a run's next step may not start. It repeats the run engine's checks of holds,
 * maintenance windows, the agreed cutover date, limits and readiness controls.
 */
@ApplicationScoped
public class NextStepReader {

    private final DurationCalibrator calibrator;
    private final StartCondition condition;
    private final RosterCache rosterCache;
    private final SituationReader situationReader;
    private final AmendmentStore amendments;

    NextStepReader(
            DurationCalibrator calibrator,
            StartCondition condition,
            RosterCache rosterCache,
            SituationReader situationReader,
            AmendmentStore amendments) {
        this.rosterCache = rosterCache;
        this.situationReader = situationReader;
        this.condition = condition;
        this.calibrator = calibrator;
        this.amendments = amendments;
    }

    /**
     * Returns why the current step of a run may not proceed.
     *
     * @param steps all steps of the run
     */
    public Optional<WithholdReason> findWithholdReason(
            Run run,
            ProgramMember member,
            List<Hold> holds,
            List<RunReport.StepReport> steps,
            RunReport.StepReport current,
            Instant now) {
        boolean passesPointOfNoReturn = run.state().currentDirection() == RunState.Direction.FORWARD
                && current.planned().apply() instanceof GeneralStep.PointOfNoReturn;
        UpcomingStep upcoming = describe(run, steps, current);
        NextStep nextStep =
                NextStep.of(upcoming, beginsCutover(steps, current.planned()), calibrator.current()::p90Duration);
        return StepAdmission.findReasonToRest(member, holds, nextStep, upcoming.workInFlight(), now)
                .or(() -> findAmendment(run))
                .or(() -> passesPointOfNoReturn && !nextStep.started() ? findReachedLimit(member) : Optional.empty())
                .or(() -> passesPointOfNoReturn
                        ? condition.findObstacleToPointOfNoReturn(member, now).map(WithholdReason.Control::new)
                        : Optional.empty());
    }

    private Optional<WithholdReason> findAmendment(Run run) {
        return run.conditions().list().stream().anyMatch(found -> found.hasCode(ScheduleCode.AMENDMENT_PENDING))
                ? amendments
                        .findPending(run.id())
                        .map(Amendment::describeWait)
                        .map(text -> new WithholdReason.Amendment(
                                new Reason(text, "convoy amend " + run.cluster() + " shows it")))
                : Optional.empty();
    }

    private Optional<WithholdReason> findReachedLimit(ProgramMember member) {
        ProgramRoster roster = rosterCache.current();
        return roster.program().limits().hasBoundOn(LimitMeasure.PAST_RETURN)
                ? roster.findMember(member.cluster())
                        .flatMap(scheduled -> StepAdmission.checkPointOfNoReturnLimits(
                                roster, situationReader.readSituation(roster), scheduled))
                : Optional.empty();
    }

    private UpcomingStep describe(Run run, List<RunReport.StepReport> steps, RunReport.StepReport current) {
        RunState.Direction direction = run.state().currentDirection();
        int index = steps.indexOf(current);
        Optional<ClientDowntime> downtime = ClientDowntime.findAt(
                steps.stream().map(RunReport.StepReport::planned).toList(), index);
        return new UpcomingStep(
                current.planned(),
                direction,
                current.attempts().stream().anyMatch(attempt -> attempt.isOpen() && attempt.direction() == direction),
                calibrator.current().p90Duration(current.planned().expected()),
                downtime,
                downtime.filter(found -> found.isUnderWay(index, direction, current.attempts()))
                        .isPresent());
    }

    /**
     * Returns whether the given step is the first of the cutover, in which clients move to the new nodes, and has never
     * been attempted.
     */
    static boolean beginsCutover(List<RunReport.StepReport> steps, PlannedStep step) {
        int index = PlanOutline.of(
                        steps.stream().map(RunReport.StepReport::planned).toList())
                .findCutover()
                .orElse(-1);
        return index >= 0
                && steps.get(index).planned().id().equals(step.id())
                && steps.get(index).attempts().isEmpty();
    }
}
