package io.convoy.api.plans;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.convoy.provision.files.OrderDocument;
import io.convoy.provision.orders.PlanOrders.PlannedOrder;

/**
 * An order, and where it comes from.
 *
 * @param action {@code start}, or {@code reconfigure} for a node that an earlier step has started
 * @param blocked whether the plan has blockers, so that the order may be incomplete
 */
public record OrderBody(
        int planRevision,
        boolean blocked,
        String step,
        String action,
        @JsonUnwrapped OrderDocument order) {

    static OrderBody of(PlannedOrder planned) {
        return new OrderBody(
                planned.plan().revision(),
                planned.plan().plan().isBlocked(),
                planned.step().value(),
                planned.reconfigures() ? "reconfigure" : "start",
                OrderDocument.of(planned.order()));
    }
}
