package io.convoy.provision;

import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.Step;
import java.util.Optional;

/**
 * Supplies the configuration that a step gives to existing nodes, so that the operator can prepare the files in
 * advance.
 *
 * <p>The description of a node with its settings is called an order. Implementations cover the steps that restart nodes
 * with new settings, and express those settings as a {@code ProvisionNodes} step, which is not executed.
 */
public interface OrderSource {

    /** Returns the nodes that the step reconfigures with their new settings, or empty for any other step. */
    Optional<ProvisionNodes> findReconfiguration(Step step);
}
