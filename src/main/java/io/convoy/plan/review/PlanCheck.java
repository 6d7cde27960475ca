package io.convoy.plan.review;

import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Finding;
import java.util.List;

/** Checks every new plan against information that planners lack, such as the server's configuration. */
public interface PlanCheck {

    List<Finding> checkPlan(Cluster cluster, ChangePlan plan);
}
