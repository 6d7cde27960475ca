package io.convoy.execution.store;

import io.convoy.base.Refusal;
import io.convoy.execution.run.Run;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.review.PlanRevision;
import io.convoy.plan.review.PlanService;
import jakarta.enterprise.context.ApplicationScoped;

/** Loads a run's plan from the plan store, and verifies that it still has the approved digest. */
@ApplicationScoped
class StoredRunPlanSource implements RunPlanSource {

    private final PlanService plans;

    StoredRunPlanSource(PlanService plans) {
        this.plans = plans;
    }

    @Override
    public ChangePlan requirePlan(Run run) {
        PlanRevision revision = plans.requireRevision(run.cluster(), run.planRevision());
        if (!revision.digest().equals(run.planDigest())) {
            throw Refusal.conflict("Revision " + run.planRevision() + " of the plan for " + run.cluster()
                    + " has the digest " + revision.digest() + ", but run " + run.id() + " was started with "
                    + run.planDigest());
        }
        return revision.plan();
    }
}
