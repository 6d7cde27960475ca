package io.convoy.provision;

import io.convoy.execution.run.Difference;
import io.convoy.execution.run.ForeignChanges;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks the preconditions for deleting nodes, whichever provisioner deletes them. The {@link NodeMembershipCheck} must
 * confirm that the cluster no longer uses them, and the cluster must have no unaccepted drift from its plan.
 */
@Singleton
public class DiscardGuard {

    private static final Duration LOOK_LATER = Duration.ofSeconds(5);

    private final List<Membership> memberships;
    private final ForeignChanges changes;

    public DiscardGuard(@All List<Membership> memberships, ForeignChanges changes) {
        this.memberships = memberships;
        this.changes = changes;
    }

    /** Returns the outcome that currently prevents the step, or empty if its nodes may be deleted. */
    public Optional<Outcome> objection(RetireNodes step, StepContext context) {
        return first(step, each -> each.obstacle(context, step, step.nodes()))
                .or(() -> difference(context))
                .or(() -> first(step, each -> each.withdrawal(context, step, step.nodes())));
    }

    /** Returns an outcome if the cluster still uses any of the given nodes of the step. */
    Optional<Outcome> obstacle(RetireNodes step, StepContext context, List<PlannedNode> nodes) {
        return first(step, each -> each.obstacle(context, step, nodes).or(() -> each.withdrawal(context, step, nodes)));
    }

    private Optional<Outcome> first(RetireNodes step, Function<Membership, Optional<Outcome>> question) {
        return memberships.stream()
                .filter(membership -> membership.knows(step.software()))
                .flatMap(membership -> question.apply(membership).stream())
                .findFirst();
    }

    private Optional<Outcome> difference(StepContext context) {
        List<Difference> differences = changes.unaccepted(context.run());
        return differences.isEmpty()
                ? Optional.empty()
                : Optional.of(new Outcome.Blocked("No node was deleted. " + Difference.words(differences), LOOK_LATER));
    }
}
