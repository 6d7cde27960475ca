package io.convoy.kafka.sharedcluster;

import io.convoy.kafka.config.Retirements;
import io.convoy.kafka.config.VersionChange;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.KafkaStep.MoveControllers;
import io.convoy.plan.model.KafkaStep.UpgradeQuorum;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Builds the plan steps that add the new KRaft controllers to the quorum and retire the old ones. */
record ControllerDrafts(SharedClusterMigration move, VoterChange change) {

    private static final Duration PER_NODE = Duration.ofMinutes(1);

    static Optional<ControllerDrafts> of(SharedClusterMigration move) {
        return move.quorum().map(quorum -> new ControllerDrafts(move, new VoterChange(move, quorum)));
    }

    private String source() {
        return move.nodes().source().name();
    }

    private String target() {
        return move.nodes().destination().name();
    }

    /** Returns the steps that must run before any node joins: the upgrade of a static quorum, if needed. */
    List<StepDraft> first() {
        return change.quorum().isStatic() ? List.of(upgrade()) : List.of();
    }

    private static StepDraft upgrade() {
        return StepDraft.of(
                        "controllers",
                        "upgrade-quorum",
                        "Upgrade the quorum to a dynamic one",
                        new UpgradeQuorum(),
                        PER_NODE)
                .withReason("Its voters are set in controller.quorum.voters, and new controllers cannot register with such"
                        + " a quorum. It is upgraded while it runs, without a restart.")
                .notUndone(
                        "Kafka cannot undo this. A dynamic quorum whose voters do not change behaves like a static one.");
    }

    /**
     * Returns the step that provisions the dedicated controllers, if the target has any. It runs just before the
     * brokers are provisioned.
     */
    List<StepDraft> provision() {
        List<PlannedNode> nodes = change.apart();
        return nodes.isEmpty() ? List.of() : List.of(provision(nodes));
    }

    private StepDraft provision(List<PlannedNode> nodes) {
        ProvisionNodes step = BrokerSettings.template(move)
                .controllers(target(), VersionChange.of(move.nodes().cluster()).target(), nodes);
        return StepDraft.of(
                        "provision",
                        "provision-controllers-" + target(),
                        "Start " + nodes.size() + " controllers of " + target(),
                        step,
                        PER_NODE.multipliedBy(nodes.size()))
                .withReason(
                        "They follow the quorum and have no vote yet. The inventory names them apart from the brokers.")
                .undoneBy(Retirements.undoing(step), "The new controllers are deleted; they have no vote any more.");
    }

    StepDraft share() {
        Optional<List<PlannedNode>> apart = Optional.of(change.apart()).filter(nodes -> !nodes.isEmpty());
        return StepDraft.of(
                        "controllers",
                        "share-votes",
                        "Add the controllers of " + target() + " as voters",
                        new MoveControllers(change.both(), apart),
                        PER_NODE)
                .withReason("One voter at a time, so that two separate majorities can never form. The old controllers keep"
                        + " their votes while the old brokers run, because these find the active"
                        + " controller only through them.")
                .undoneBy(
                        new MoveControllers(change.leaving()), "The new controllers lose their votes, one at a time.");
    }

    /**
     * Returns the step that retires the old dedicated controllers, if there are any. It runs after the old brokers,
     * which need them, are gone.
     */
    List<StepDraft> afterBrokersHaveGone() {
        List<PlannedNode> nodes = change.leavingApart();
        return nodes.isEmpty() ? List.of() : List.of(retire(nodes));
    }

    private StepDraft retire(List<PlannedNode> nodes) {
        return StepDraft.of(
                        "retirement",
                        "retire-controllers-" + source(),
                        "Stop the controllers of " + source(),
                        Retirements.ofOldControllers(
                                move.nodes(),
                                nodes,
                                BrokerSettings.template(move).quorumListeners()),
                        PER_NODE.multipliedBy(nodes.size()))
                .withReason("One at a time, the active one last: each stops, loses its vote (kafka-metadata-quorum.sh"
                        + " remove-controller), and only then is deleted. One that ran could take its vote back ("
                        + VoterChange.JOINS_BY_ITSELF + ").")
                .notUndone("The point of no return has been passed.");
    }
}
