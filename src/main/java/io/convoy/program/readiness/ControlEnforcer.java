package io.convoy.program.readiness;

import io.convoy.common.base.Reason;
import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.StartPermission;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.program.readiness.Control.Milestone;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.scheduling.admission.RosterCache;
import io.convoy.program.scheduling.admission.StartCondition;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Prevents a cluster from starting, or from passing its point of no return, while a readiness {@link Control} that it
 * requires is unmet. The checks run in the transaction that starts the run or the step. Rollbacks are never blocked.
 */
@ApplicationScoped
class ControlEnforcer implements StartCondition, StartPermission {
    private final ControlStore store;
    private final RosterCache rosterCache;

    ControlEnforcer(ControlStore store, RosterCache rosterCache) {
        this.store = store;
        this.rosterCache = rosterCache;
    }

    @Override
    public Function<ProgramMember, Optional<Reason>> readObstacles(ProgramRoster roster, Instant now) {
        List<UnmetControl> unmet = UnmetControl.listAll(store.readAll(), roster, now);
        return member -> findObstacle(unmet, member, Milestone.START);
    }

    @Override
    public Optional<Interruption> findInterruption(Run run, UpcomingStep upcomingStep, Instant now) {
        return upcomingStep.passesPointOfNoReturn()
                ? findObstacleToPointOfNoReturn(rosterCache.memberOf(run, rosterCache.current()), now)
                        .map(reason -> new Interruption(
                                InterruptionCause.PREREQUISITE,
                                ScheduleCode.CONTROL_UNMET.toCondition(reason.toString())))
                : Optional.empty();
    }

    @Override
    public Optional<Reason> findObstacleToPointOfNoReturn(ProgramMember member, Instant now) {
        return findObstacle(
                UnmetControl.listAll(store.readAll(), rosterCache.current(), now),
                member,
                Milestone.POINT_OF_NO_RETURN);
    }

    /**
     * Returns zero, because controls do not depend on a step's duration. The caller takes the maximum over all
     * {@link StartPermission} implementations, so zero has no effect.
     */
    @Override
    public Duration estimateP90(Duration expected) {
        return Duration.ZERO;
    }

    private static Optional<Reason> findObstacle(List<UnmetControl> unmet, ProgramMember member, Milestone milestone) {
        return unmet.stream()
                .filter(control -> control.withholds(member, milestone))
                .findFirst()
                .map(UnmetControl::describe);
    }
}
