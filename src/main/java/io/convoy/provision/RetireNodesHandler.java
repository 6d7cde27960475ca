package io.convoy.provision;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/**
 * Has every node of the step discarded, until none is left.
 *
 * <p>Each time before it acts, also when somebody retries, it looks anew: a node that its {@link Membership} still knows of stays as
 * it is, and all of them do while the cluster differs from its plan in a way that nobody has accepted.
 */
@Singleton
class RetireNodesHandler implements StatelessHandler<RetireNodes> {

    private final Provisioners provisioners;
    private final ProvisionSettings settings;
    private final DiscardGuard guard;

    RetireNodesHandler(Provisioners provisioners, ProvisionSettings settings, DiscardGuard guard) {
        this.provisioners = provisioners;
        this.settings = settings;
        this.guard = guard;
    }

    @Override
    public Class<RetireNodes> stepType() {
        return RetireNodes.class;
    }

    @Override
    public Outcome advance(RetireNodes step, StepContext context) {
        return guard.objection(step, context).orElseGet(() -> retire(step, context));
    }

    private Outcome retire(RetireNodes step, StepContext context) {
        Provisioner provisioner = provisioners.of(context.cluster());
        NodeTally tally = new NodeTally();
        for (PlannedNode node : step.nodes()) {
            NodeOrder order = NodeOrder.of(context.cluster(), step, node);
            boolean isGone = provisioner.look(order) instanceof ProvisionState.Absent;
            Optional<Outcome> obstacle = isGone ? Optional.empty() : guard.obstacle(step, context, List.of(node));
            if (obstacle.isPresent()) {
                return obstacle.get();
            }
            tally.add(node, isGone ? new ProvisionState.Absent() : provisioner.retire(order));
        }
        Outcome outcome = tally.outcome(ProvisionState.Absent.class, "are gone", settings.askAgain());
        // Where people stop nodes, these count as gone at once, and their disks are deleted when the step is done.
        return outcome instanceof Outcome.Done
                ? guard.obstacle(step, context, step.nodes()).orElse(outcome)
                : outcome;
    }
}
