package io.convoy.program.rules.admission;

import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.PollMode;
import io.convoy.migration.plan.model.WorkInFlight;
import io.convoy.program.rules.model.ProgramMember;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a run may start its next step or continue its current one. It performs no I/O. The rules are:
 *
 * <ol>
 * <li>A started step that cannot be interrupted winds down. All steps from a stop of clients to their start
 * count as one such step (see {@link NextStep#inDowntime}).
 * <li>A hold, which is a pause set by an operator or an outside system, stops every other step. A health check's hold
 * does not stop a rollback.
 * <li>A cutover does not begin before its agreed date.
 * <li>Except in a rollback, a step needs an open maintenance window. If the step cannot be interrupted, the window must
 * stay open for the step's 90th-percentile duration. A copy window counts only for copies, file checks and passes.
 * <li>Limits on the number of clusters past their point of no return are checked when a cluster is about to pass that
 * point.
 * </ol>
 */
public final class StepAdmission {

    private StepAdmission() {}

    /** Returns why a run with this work in flight makes no progress. The runner reaches the same result from its interruptions. */
    public static Optional<WithholdReason> findReasonToRest(
            ProgramMember member, List<Hold> holds, NextStep nextStep, WorkInFlight work, Instant now) {
        return findInterruption(member, holds, nextStep, now)
                .filter(reason -> causeOf(reason).selectMode(work) == PollMode.OBSERVE);
    }

    /** Classifies a result of {@link #findInterruption}. */
    public static InterruptionCause causeOf(WithholdReason reason) {
        return reason instanceof WithholdReason.Closed ? InterruptionCause.CLOSED_WINDOW : InterruptionCause.SCHEDULE;
    }

    /** Returns why the step must start nothing new, whether or not it has work in flight. */
    public static Optional<WithholdReason> findInterruption(
            ProgramMember member, List<Hold> holds, NextStep nextStep, Instant now) {
        if (nextStep.rollback()) {
            return ClusterAdmission.findHold(
                    member,
                    holds.stream()
                            .filter(hold -> !hold.scope().belongsToCheck())
                            .toList(),
                    now);
        }
        // Simulations call this for every step, so it avoids chains of lambdas.
        Optional<WithholdReason> hold = ClusterAdmission.findHold(member, holds, now);
        if (hold.isPresent()) {
            return hold;
        }
        Optional<WithholdReason> agreed = checkAgreedCutover(member, nextStep, now);
        return agreed.isPresent() ? agreed : checkWindow(member, nextStep, now);
    }

    /**
     * Returns the limit that prevents a cluster from passing its point of no return, if any. Call this only for the
     * step that passes it.
     */
    public static Optional<WithholdReason> checkPointOfNoReturnLimits(
            ProgramRoster roster, ProgramSituation situation, ProgramMember member) {
        // A cluster that has started its point-of-no-return step already counts towards the limit. Checking it again
        // would count it twice.
        return situation.progressOf(member).pastPointOfNoReturn()
                ? Optional.empty()
                : LimitUsageCounter.of(roster, situation).checkPointOfNoReturnLimits(member);
    }

    private static Optional<WithholdReason> checkAgreedCutover(ProgramMember member, NextStep nextStep, Instant now) {
        return nextStep.beginsCutover()
                ? member.agreed()
                        .map(times -> times.cutover().from())
                        .filter(now::isBefore)
                        .map(WithholdReason.AgreedCutoverAhead::new)
                : Optional.empty();
    }

    private static Optional<WithholdReason> checkWindow(ProgramMember member, NextStep nextStep, Instant now) {
        Duration requiredOpenTime =
                nextStep.interruptible() || nextStep.started() ? Duration.ZERO : nextStep.p90Duration();
        return WithholdReason.Closed.check(member.openFor(nextStep.isCopyStep()), requiredOpenTime, now);
    }
}
