package io.convoy.migration.provision;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.DriftChecker;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.quarkus.arc.All;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Checks the preconditions for deleting nodes, whichever provisioner deletes them. The {@link NodeMembershipCheck} must
 * confirm that the cluster no longer uses the nodes. In addition, an operator must have accepted every change to the
 * cluster that its plan does not explain (drift).
 *
 * <p>The guard does more than read. Once every check has passed, it withdraws the nodes from their cluster: for Kafka,
 * it removes them from the quorum's voters and stops the brokers, keeping their disks. A membership check may also
 * start moving remaining data off the nodes. The guard never deletes a node itself.
 */
@Singleton
public class NodeDeletionGuard {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

    /** MirrorMaker keeps its state in Kafka, so its workers need no membership check. */
    private static final String STATELESS_SOFTWARE = "mirror-maker";

    private final List<NodeMembershipCheck> membershipChecks;
    private final DriftChecker driftChecker;

    public NodeDeletionGuard(@All List<NodeMembershipCheck> membershipChecks, DriftChecker driftChecker) {
        this.membershipChecks = membershipChecks;
        this.driftChecker = driftChecker;
    }

    /**
     * Returns the outcome that holds the step back, such as waiting or blocked, or empty if its nodes may be deleted.
     *
     * <p>It checks that the cluster no longer uses the nodes, and that an operator has accepted every unplanned change
     * to the cluster (drift). It then ends the nodes' remaining roles, such as voting in a quorum, which may stop them.
     */
    public Optional<Outcome> checkStep(RetireNodes step, StepContext context) {
        return findFirstObstacle(step, check -> check.findDeletionObstacle(context, step, step.nodes()))
                .or(() -> checkDrift(context))
                .or(() -> findFirstObstacle(step, check -> check.withdrawNodes(context, step, step.nodes())));
    }

    /** Runs the action with a proof for the step's machines, unless {@link #checkStep} holds the step back. A step that keeps their data gets an empty proof. */
    Outcome runIfUnused(RetireNodes step, StepContext context, Function<DeletionProof, Outcome> action) {
        boolean isProvable = step.software().equals(STATELESS_SOFTWARE)
                || membershipChecks.stream().anyMatch(check -> check.supportsSoftware(step.software()));
        List<Deletable> machines = step.nodes().stream()
                .<Deletable>map(node -> new Deletable.Machine(context.cluster().name(), node.name()))
                .toList();
        return checkStep(step, context)
                .orElseGet(() -> DeletionProof.issue(
                        subject -> isProvable && step.keepData().isEmpty() && machines.contains(subject), action));
    }

    /**
     * Checks that the cluster no longer uses the given nodes of the step, and then ends their remaining roles, such as
     * voting in a quorum. This may stop the nodes. Changes made to the cluster outside the run are not checked. Returns
     * empty if all the nodes may be deleted, and otherwise the outcome that holds the step back.
     */
    Optional<Outcome> checkNodes(RetireNodes step, StepContext context, List<PlannedNode> nodes) {
        return findFirstObstacle(step, check -> check.findDeletionObstacle(context, step, nodes)
                .or(() -> check.withdrawNodes(context, step, nodes)));
    }

    private Optional<Outcome> findFirstObstacle(
            RetireNodes step, Function<NodeMembershipCheck, Optional<Outcome>> query) {
        return membershipChecks.stream()
                .filter(membershipCheck -> membershipCheck.supportsSoftware(step.software()))
                .flatMap(membershipCheck -> query.apply(membershipCheck).stream())
                .findFirst();
    }

    private Optional<Outcome> checkDrift(StepContext context) {
        List<Difference> differences = driftChecker.findUnacceptedDrift(context.run());
        return differences.isEmpty()
                ? Optional.empty()
                : Optional.of(new Outcome.Blocked(
                        RunCode.CLUSTER_DRIFTED,
                        "No node was deleted. " + Difference.describeDrift(differences),
                        RECHECK_INTERVAL));
    }
}
