package io.convoy.plan.review;

import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Finding;
import java.util.List;

/** Checks every new plan against information that planners lack, such as the server's configuration. */
public interface PlanCheck {

    /** Returns the notes, warnings and blockers to add to the plan before it is stored. */
    List<Finding> checkPlan(Cluster cluster, ChangePlan plan);
}
