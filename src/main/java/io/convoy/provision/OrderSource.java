package io.convoy.provision;

import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.Step;
import java.util.Optional;

/** Tells which configuration a step gives to nodes that already exist, so that the operator can prepare the files in advance. */
public interface OrderSource {

    /** The nodes that the step reconfigures, with their new settings; empty for any other step. */
    Optional<ProvisionNodes> reconfiguration(Step step);
}
