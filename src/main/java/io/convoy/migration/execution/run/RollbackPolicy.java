package io.convoy.migration.execution.run;

import io.convoy.migration.execution.run.RunState.Active;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.FollowUpPlans;
import java.util.List;
import java.util.stream.IntStream;

/** Decides whether a run can still be rolled back. */
public final class RollbackPolicy {

    private RollbackPolicy() {}

    /**
     * Returns true until the run has completed the step that its plan marks as the point of no return. A rollback that
     * is already in progress may always continue, and the run of a follow-up plan never begins one.
     */
    public static boolean canRollBack(ChangePlan plan, Active state) {
        return !FollowUpPlans.isFollowUp(plan) && !isPastPointOfNoReturn(plan, state);
    }

    public static boolean isPastPointOfNoReturn(ChangePlan plan, Active state) {
        return state.direction() == RunState.Direction.FORWARD
                && state.step() > plan.outline().findPointOfNoReturn().orElse(Integer.MAX_VALUE);
    }

    /** Starts a rollback at the last step that has begun. That is a later one than the current step if an amendment has interrupted it. */
    public static RunState.RollingBack startRollback(ChangePlan plan, Active state, List<Attempt> attempts) {
        return state.direction() == RunState.Direction.BACK
                ? state.rollBack()
                : new RunState.RollingBack(
                        IntStream.range(state.step(), plan.steps().size())
                                .filter(index -> attempts.stream().anyMatch(attempt -> attempt.step()
                                        .equals(plan.steps().get(index).id())))
                                .filter(index -> !ClientDowntime.isCancelledAt(plan.steps(), index, attempts))
                                .max()
                                .orElse(state.step()));
    }
}
