package io.convoy.provision.orders;

import io.convoy.base.StepId;
import io.convoy.execution.engine.Runs;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import io.convoy.plan.review.PlanRevision;
import io.convoy.plan.review.Plans;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.OrderSource;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the orders for a cluster's new nodes, exactly as its provisioner receives them. */
@ApplicationScoped
public class PlanOrders {

    private final Plans plans;
    private final Runs runs;
    private final List<OrderSource> sources;

    PlanOrders(Plans plans, Runs runs, @All List<OrderSource> sources) {
        this.plans = plans;
        this.runs = runs;
        this.sources = sources;
    }

    /**
     * One order of a plan.
     *
     * @param reconfigures whether it replaces the configuration of a node that an earlier step has started
     */
    public record PlannedOrder(PlanRevision plan, StepId step, boolean reconfigures, NodeOrder order) {}

    /**
     * Returns the orders of the plan that the cluster's active run follows, or else of its newest plan, in step order.
     */
    public List<PlannedOrder> of(Cluster cluster) {
        PlanRevision plan = runs.latest(cluster.name())
                .filter(run -> !run.state().isFinal())
                .map(run -> plans.find(cluster.name(), run.planRevision()))
                .orElseGet(() -> plans.find(cluster.name(), Plans.LATEST));
        List<PlannedOrder> orders = new ArrayList<>();
        for (PlannedStep step : plan.plan().steps()) {
            boolean starts = step.apply() instanceof ProvisionNodes;
            findNodes(step.apply()).ifPresent(provision -> provision
                    .nodes()
                    .forEach(node -> orders.add(
                            new PlannedOrder(plan, step.id(), !starts, NodeOrder.of(cluster, provision, node)))));
        }
        return orders;
    }

    private Optional<ProvisionNodes> findNodes(Step step) {
        return step instanceof ProvisionNodes provision
                ? Optional.of(provision)
                : sources.stream()
                        .flatMap(source -> source.reconfiguration(step).stream())
                        .findFirst();
    }
}
