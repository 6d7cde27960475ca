package io.convoy.program.scheduling.admission;

import io.convoy.common.base.ByteSize;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.StartPermission;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.execution.runner.AdmissionLocks;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.program.rules.admission.NextStep;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.StepAdmission;
import io.convoy.program.rules.admission.WithholdReason;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.windows.Window;
import io.convoy.program.scheduling.store.HoldStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether a run must wait before its next step. It must wait while its cluster is on hold or outside its
 * maintenance windows. It must also wait before its point of no return if too many other clusters have already passed
 * theirs.
 *
 * <p>These rules come from the program, which defines the waves, limits and windows of the fleet's migration. Its
 * roster lists the scheduled clusters (members).
 */
@ApplicationScoped
class ProgramStartPermission implements StartPermission {

    private final HoldStore holds;
    private final RosterCache rosterCache;
    private final SituationReader situationReader;
    private final AdmissionLocks admissionLocks;
    private final DurationCalibrator calibrator;
    private final RunService runs;

    ProgramStartPermission(
            HoldStore holds,
            RosterCache rosterCache,
            SituationReader situationReader,
            AdmissionLocks admissionLocks,
            DurationCalibrator calibrator,
            RunService runs) {
        this.holds = holds;
        this.rosterCache = rosterCache;
        this.situationReader = situationReader;
        this.admissionLocks = admissionLocks;
        this.calibrator = calibrator;
        this.runs = runs;
    }

    @Override
    public Optional<Interruption> findInterruption(Run run, UpcomingStep upcomingStep, Instant now) {
        ProgramRoster roster = rosterCache.current();
        ProgramMember member = rosterCache.memberOf(run, roster);

        // A cutover must not begin before the date agreed with the cluster's owners. The run's steps are queried only
        // while that date is still ahead.
        boolean beginsCutover = !upcomingStep.begun()
                && member.agreed()
                        .filter(times -> now.isBefore(times.cutover().from()))
                        .isPresent()
                && NextStepReader.beginsCutover(runs.listSteps(run), upcomingStep.planned());
        Optional<Interruption> scheduled = StepAdmission.findInterruption(
                        member, holds.listHolds(), NextStep.of(upcomingStep, beginsCutover, this::estimateP90), now)
                .map(StepInterruptions::toInterruption);
        if (scheduled.isPresent() && !upcomingStep.areClientsDown()) {
            return scheduled;
        }
        // A downtime continues under a hold, but not beyond a limit.
        return checkPointOfNoReturnLimit(roster, member, upcomingStep)
                .map(StepInterruptions::toInterruption)
                .or(() -> scheduled);
    }

    private Optional<WithholdReason> checkPointOfNoReturnLimit(
            ProgramRoster roster, ProgramMember member, UpcomingStep upcomingStep) {
        if (!upcomingStep.passesPointOfNoReturn()
                || upcomingStep.begun()
                || roster.findMember(member.cluster()).isEmpty()) {
            return Optional.empty();
        }
        admissionLocks.lockPointOfNoReturn();
        return StepAdmission.checkPointOfNoReturnLimits(roster, situationReader.readSituation(roster), member);
    }

    @Override
    public Optional<Long> findWindowThrottle(Run run, Instant now) {
        ProgramRoster roster = rosterCache.current();
        return roster.findMember(run.cluster())
                .flatMap(member -> Window.findThrottle(roster.program().windows(), member.subject(), now))
                .map(ByteSize::bytes);
    }

    @Override
    public Duration estimateP90(Duration expected) {
        return calibrator.current().p90Duration(expected);
    }
}
