package io.convoy.execution.engine;

import io.convoy.base.Refusal;
import io.convoy.execution.run.Attempt;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState.Active;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.run.UpcomingStep;
import io.convoy.execution.store.FrozenPlans;
import io.convoy.execution.store.RunStore;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlannedStep;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the inputs of a {@link ClaimDecision} within the claim transaction. */
final class LookAhead {

    private final RunStore store;
    private final FrozenPlans plans;
    private final RunGuards guards;

    LookAhead(RunStore store, FrozenPlans plans, RunGuards guards) {
        this.store = store;
        this.plans = plans;
        this.guards = guards;
    }

    /**
     * Reads the context for a run, or returns empty if its plan is unreadable. A missing plan causes an exception,
     * unless an operator has requested a pause or rollback ({@code hasRequest}).
     */
    Optional<Prospect> of(Run run, boolean asked, Instant now) {
        return (asked ? plans.ifReadable(run) : undamaged(run)).map(plan -> of(run, plan, now));
    }

    private Optional<ChangePlan> undamaged(Run run) {
        try {
            return Optional.of(plans.planOf(run));
        } catch (Refusal e) {
            if (e.kind() == Refusal.Kind.NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private Prospect of(Run run, ChangePlan plan, Instant now) {
        Active at = Claim.position(run);
        PlannedStep planned = plan.steps().get(at.step());
        List<Attempt> earlier = store.attempts(run.id(), planned.id(), at.direction());
        List<Attempt> forward = at.direction() == Direction.FORWARD
                ? earlier
                : store.attempts(run.id(), planned.id(), Direction.FORWARD);
        boolean begun = !earlier.isEmpty() && earlier.get(earlier.size() - 1).isOpen();
        UpcomingStep ahead = new UpcomingStep(planned, at.direction(), begun, guards.longest(planned.expected()));
        return new Prospect(
                plan, ahead, earlier, !forward.isEmpty(), store.untold(run.id()), guards.withheld(run, ahead, now));
    }
}
