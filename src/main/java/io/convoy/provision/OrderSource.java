package io.convoy.provision;

import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.Step;
import java.util.Optional;

/**
 * Supplies the configuration that a step gives to existing nodes, so that the operator can prepare the files in
 * advance.
 */
public interface OrderSource {

    /** Returns the nodes that the step reconfigures with their new settings, or empty for any other step. */
    Optional<ProvisionNodes> findReconfiguration(Step step);
}
