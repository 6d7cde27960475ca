package io.convoy.wave.admission;

import io.convoy.execution.engine.AdmissionLocks;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.StartPermission;
import io.convoy.execution.run.UpcomingStep;
import io.convoy.program.decide.NextStep;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.StepAdmission;
import io.convoy.program.decide.WithholdReason;
import io.convoy.program.model.Member;
import io.convoy.program.model.Program;
import io.convoy.program.model.Wave;
import io.convoy.wave.store.HoldStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Withholds a run's next step during a hold, outside its windows, and at a point of no return whose limit is reached.
 */
@ApplicationScoped
class StepGuard implements StartPermission {

    private final HoldStore holds;
    private final Rosters rosters;
    private final Situations situations;
    private final AdmissionLocks fence;
    private final DurationCalibrations tempos;

    StepGuard(HoldStore holds, Rosters rosters, Situations situations, AdmissionLocks fence, DurationCalibrations tempos) {
        this.holds = holds;
        this.rosters = rosters;
        this.situations = situations;
        this.fence = fence;
        this.tempos = tempos;
    }

    @Override
    public Optional<String> findWithholdReason(Run run, UpcomingStep ahead, Instant now) {
        Roster roster = rosters.present();
        Member member = roster.find(run.cluster()).orElseGet(() -> leftProgram(run, roster.program()));
        return StepAdmission.keeper(member, holds.all(), next(ahead), now)
                .or(() -> passing(roster, member, ahead))
                .map(WithholdReason::words);
    }

    private Optional<WithholdReason> passing(Roster roster, Member member, UpcomingStep ahead) {
        if (!ahead.passesPointOfNoReturn()
                || ahead.begun()
                || roster.find(member.cluster()).isEmpty()) {
            return Optional.empty();
        }
        fence.lockPointOfNoReturn();
        return StepAdmission.passing(roster, situations.of(roster), member);
    }

    @Override
    public Duration estimateP90(Duration expected) {
        return tempos.present().longest(expected);
    }

    private static NextStep next(UpcomingStep ahead) {
        return new NextStep(ahead.planned().apply().canBeInterrupted(), ahead.begun(), ahead.longest(), ahead.isWayBack());
    }

    /**
     * Creates a stand-in member for a cluster that was removed from the program, so that holds still apply to its run.
     */
    private Member leftProgram(Run run, Program program) {
        Wave alone = Wave.of(run.wave(), List.of(run.cluster()));
        return rosters.alone(Program.of(program.limits(), List.of(alone)), run.cluster());
    }
}
