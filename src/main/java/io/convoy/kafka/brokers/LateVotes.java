package io.convoy.kafka.brokers;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.client.Quorum;
import io.convoy.kafka.client.Quorum.Learner;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.Provisioner;
import io.convoy.provision.ProvisionerSelector;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Removes controllers that are about to be deleted from the quorum's voters, one at a time and the active controller
 * last.
 *
 * <p>Each controller is stopped first, keeping its disk, and is removed afterwards. A running one would rejoin if
 * {@code controller.quorum.auto.join.enable} is set. Also, a combined broker that has given up the leadership no longer
 * finds a controller, so that requests through it hang.
 */
record LateVotes(ProvisionerSelector provisioners) {

    private static final Duration SOON = Duration.ofMillis(500);
    private static final Duration LATER = Duration.ofSeconds(2);

    /**
     * Advances the removal of the next voter among these nodes. Returns the outcome to report, or empty if none of them
     * is a voter.
     */
    Optional<Outcome> of(Collection<Integer> asked, LiveCluster live, RetireNodes step, StepContext context) {
        return live.quorum().flatMap(quorum -> quorum.nextToGo(asked::contains)
                .map(voter ->
                        dismiss(voter, quorum, live, order(voter, step, context), provisioners.provisionerFor(context.cluster()))));
    }

    private static Optional<NodeOrder> order(Learner voter, RetireNodes step, StepContext context) {
        return step.nodes().stream()
                .filter(node -> node.number().equals(Optional.of(voter.id())))
                .map(node -> NodeOrder.of(context.cluster(), step, node))
                .findFirst();
    }

    private static Outcome dismiss(
            Learner voter, Quorum quorum, LiveCluster live, Optional<NodeOrder> order, Provisioner provisioner) {
        if (!quorum.canDismiss(voter.id())) {
            return Outcome.waiting(
                    "Controller " + voter.id() + " has a vote, and without it too few of the voters "
                            + quorum.voterIds() + " are up: " + quorum.lagging()
                            + " lag or are down. It is not deleted",
                    LATER);
        }
        Optional<Outcome> stopping = order.filter(node -> quorum.canMiss(voter.id()))
                .flatMap(node -> stopping(voter.id(), provisioner.stop(node)));
        if (stopping.isPresent()) {
            return stopping.get();
        }
        live.removeVoter(voter);
        return Outcome.waiting("Controller " + voter.id() + " loses its vote", SOON);
    }

    /** Returns the outcome while the controller still runs; empty once it has stopped. */
    static Optional<Outcome> stopping(int id, ProvisionState state) {
        String summary = "Controller " + id + " stops, before it loses its vote";
        if (state instanceof ProvisionState.ActionRequired action) {
            return Optional.of(Outcome.NeedsOperator.of(
                    "Controller " + id + " must stop before it loses its vote", List.of(action.instruction()), LATER));
        }
        if (state instanceof ProvisionState.Failed failed) {
            return Optional.of(Outcome.retry("Controller " + id + " was not stopped: " + failed.reason()));
        }
        if (state instanceof ProvisionState.Underway underway) {
            return Optional.of(
                    Outcome.waiting(summary + (underway.detail().isEmpty() ? "" : ": " + underway.detail()), SOON));
        }
        return state instanceof ProvisionState.Present ? Optional.of(Outcome.waiting(summary, SOON)) : Optional.empty();
    }
}
