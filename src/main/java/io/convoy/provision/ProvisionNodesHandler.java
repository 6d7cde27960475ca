package io.convoy.provision;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.PlannedNode;
import jakarta.inject.Singleton;

/**
 * Asks the provisioner to create all nodes of the step, without waiting for one before the next, and polls until each
 * is running.
 */
@Singleton
class ProvisionNodesHandler implements StatelessHandler<ProvisionNodes> {

    private final ProvisionerSelector provisioners;
    private final ProvisionSettings settings;

    ProvisionNodesHandler(ProvisionerSelector provisioners, ProvisionSettings settings) {
        this.provisioners = provisioners;
        this.settings = settings;
    }

    @Override
    public Class<ProvisionNodes> stepType() {
        return ProvisionNodes.class;
    }

    /**
     * Polls the provisioner once for each of the step's nodes.
     *
     * <p>{@code provide} takes a node's description (its order) and performs the next action that is needed for that
     * node to run. It is safe to repeat. {@code askAgain()} is the poll interval. The argument {@code "run"} is the
     * verb in the progress text "2 of 3 nodes run".
     */
    @Override
    public Outcome advance(ProvisionNodes step, StepContext context) {
        Provisioner provisioner = provisioners.provisionerFor(context.cluster());
        NodeTally tally = new NodeTally();
        for (PlannedNode node : step.nodes()) {
            tally.add(node, provisioner.provide(NodeOrder.of(context.cluster(), step, node)));
        }
        return tally.toOutcome(ProvisionState.Present.class, "run", settings.askAgain());
    }
}
