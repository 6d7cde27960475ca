package io.convoy.engine.kafka.planning;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.config.KafkaFlows;
import io.convoy.engine.kafka.config.RetirementSteps;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.sharedcluster.KafkaFacts;
import io.convoy.engine.kafka.sharedcluster.KafkaOverview;
import io.convoy.engine.kafka.twoclusters.ClientQuietTime;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration.SourceState;
import io.convoy.inventory.model.MigrationTarget.Cutover;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.Webhook;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitQuiet;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitWrites;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import io.convoy.migration.plan.model.TwoClusterStep.ClearDestination;
import io.convoy.migration.plan.model.TwoClusterStep.CopyAccess;
import io.convoy.migration.plan.model.TwoClusterStep.DropMirrorTopics;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.migration.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Builds the steps and the plan structure that both migrations to a separate Kafka cluster share: drain-out, which
 * copies no records, and MirrorMaker.
 *
 * <p>The arguments of {@code StepDraft.of} are the phase, the step's id, its title, its action and its expected
 * duration; {@code undoneBy} gives the action for a rollback. The {@code DURATION} constants are such estimates, not
 * limits.
 */
record TwoClusterSteps(TwoClusterMigration migration) {

    static final Duration CHECK_DURATION = Duration.ofSeconds(10);
    static final Duration DURATION_PER_NODE = Duration.ofMinutes(1);
    static final Duration OPERATOR_DURATION = Duration.ofMinutes(15);
    static final Duration OPERATOR_TIMEOUT = Duration.ofDays(7);

    /** The assumed rate of topic creation, from which the duration of that step is estimated. */
    private static final int TOPICS_PER_SECOND = 20;

    ChangePlan buildPlan(String fleet, String strategy, String summary, List<Finding> findings, List<StepDraft> steps) {
        ChangePlan plan = new ChangePlan(
                fleet,
                migration.nodes().cluster().name(),
                strategy,
                migration
                                .part()
                                .map(part -> "Every step concerns only the topics "
                                        + part.topics().describe() + " and their clients. ")
                                .orElse("")
                        + summary,
                findings,
                KafkaFacts.of(migration),
                StepDraft.assignIds(steps.stream()
                        .map(draft -> draft.mapActions(this::limitToPart))
                        .toList()));
        return KafkaFlows.addToTwoClusters(
                        plan,
                        migration.nodes(),
                        migration.sourceState().map(SourceState::view),
                        migration.existingBrokers())
                .withOverview(KafkaOverview.of(
                        migration.nodes(), migration.sourceState().map(SourceState::view)));
    }

    /** The clients that stay must not follow a gate's request to "all consumers". */
    private Step limitToPart(Step step) {
        return step instanceof Gate gate && migration.part().isPresent()
                ? new Gate("Only for the clients of the topics "
                        + migration.part().get().topics().describe() + ": " + gate.question())
                : step;
    }

    private String source() {
        return migration.source();
    }

    private String target() {
        return migration.destination();
    }

    /** Returns the steps that prepare the destination, ending with the given one, which creates its topics. */
    List<StepDraft> destinationSteps(StepDraft createTopics) {
        if (!migration.isIntoExisting()) {
            return List.of(provisionStep(), checkNewClusterStep(), createTopics);
        }
        String clusterId =
                migration.existingBrokers().map(LiveBrokers::clusterId).orElse("unobserved");
        return List.of(
                StepDraft.of(
                                "topics",
                                "check-" + target(),
                                "Check the existing cluster in " + target(),
                                new CheckExistingCluster(
                                        target(),
                                        clusterId,
                                        (MakeTopics) createTopics.apply(),
                                        migration
                                                .destinationState()
                                                .map(TwoClusterMigration.DestinationState::emptyTopics)
                                                .filter(ids -> !ids.isEmpty())),
                                CHECK_DURATION)
                        .withReason(
                                "Its other tenants, its policy and Convoy's rights may have changed since the plan was made.")
                        .notUndone("This step changes nothing."),
                createTopics.undoneBy(
                        new ClearDestination(target()),
                        "The topics and ACLs that this run has created are deleted, once the topics hold only copies or have been read. Nothing else is changed."));
    }

    /** Returns the step that removes MirrorMaker's state from an existing destination; none for a new cluster. */
    List<StepDraft> mirrorCleanupSteps() {
        return migration.isIntoExisting()
                ? List.of(StepDraft.of(
                                "retirement",
                                "drop-mirror-topics",
                                "Delete MirrorMaker's own topics in " + target(),
                                new DropMirrorTopics(target()),
                                CHECK_DURATION)
                        .withReason("They would stay in a cluster that others operate.")
                        .notUndone("The point of no return has been passed."))
                : List.of();
    }

    private StepDraft provisionStep() {
        ProvisionNodes step = NewClusterConfiguration.provisionBrokers(migration);
        return StepDraft.of(
                        "provision",
                        "provision-" + target(),
                        "Start " + Plurals.format(migration.numberedTargets().size(), "broker") + " of " + target()
                                + " as a separate cluster",
                        step,
                        DURATION_PER_NODE.multipliedBy(
                                Math.max(1, migration.numberedTargets().size())))
                .withReason("Its own cluster id and controllers keep it separate from the source: neither"
                        + " can harm the other.")
                .undoneBy(
                        RetirementSteps.ofSecondCluster(step, migration.nodes().targetNodes()),
                        "The new brokers are deleted. A cluster with another id at their addresses is left alone.");
    }

    private StepDraft checkNewClusterStep() {
        return StepDraft.of(
                        "provision",
                        "found-" + target(),
                        "Check the cluster in " + target() + " and its settings",
                        new FoundCluster(
                                target(),
                                NewClusterConfiguration.deriveClusterId(migration),
                                migration.newBrokers(),
                                Optional.of(NewClusterConfiguration.plannedDifferences(migration))),
                        DURATION_PER_NODE)
                .withReason(
                        "Convoy must not mistake another cluster at these addresses for the new one, nor copy data to"
                                + " brokers whose settings would lose it or open access to it.")
                .notUndone("This step changes nothing.");
    }

    /** Returns how long a cluster must receive no records before its producers count as gone. */
    Duration quietTime() {
        return ClientQuietTime.of(migration.nodes().cluster());
    }

    StepDraft createTopicsStep(String phase, String stepId, String reason) {
        return createTopicsStep(
                phase,
                stepId,
                "Create the topics of " + source() + " in " + target(),
                new MakeTopics(source(), target()),
                reason);
    }

    StepDraft createTopicsStep(String phase, String stepId, String title, MakeTopics step, String reason) {
        return StepDraft.of(
                        phase,
                        stepId,
                        title,
                        step,
                        Duration.ofSeconds(10 + migration.topics().size() / TOPICS_PER_SECOND))
                .withReason(reason);
    }

    StepDraft copyAccessStep() {
        Optional<CopyAccess.Export> export =
                migration.destinationState().flatMap(TwoClusterMigration.DestinationState::export);
        StepDraft draft = StepDraft.of(
                        "topics",
                        "copy-access",
                        (migration.isIntoExisting() ? "Copy ACLs from " : "Copy ACLs and quotas from ") + source()
                                + " to " + target(),
                        new CopyAccess(source(), target(), export),
                        CHECK_DURATION)
                .withTimeLimit(OPERATOR_TIMEOUT)
                .withReason("Clients would be refused in " + target() + ", or could do there what they may not do here."
                        + " Both clusters are compared again at each client gate and before the deletion.")
                .notUndone(
                        migration.isIntoExisting()
                                ? "They are deleted with the topics."
                                : "They belong to " + target() + " and go with its brokers.");
        return export.isEmpty()
                ? draft
                : draft.withTitle("Have the owner of " + target() + " grant the clients their rights")
                        .notUndone("The owner revokes them.");
    }

    StepDraft switchProducersStep() {
        return StepDraft.of(
                        "producers",
                        "switch-producers",
                        "Move producers from " + source() + " to " + target(),
                        producerSwitchAction(source(), target()),
                        OPERATOR_DURATION)
                .withTimeLimit(OPERATOR_TIMEOUT);
    }

    Step producerSwitchAction(String from, String to) {
        return askProducers(
                "move producers from " + from + " to " + to,
                "Do all producers write to " + to + " only, and none of them to " + from + "?");
    }

    /** Returns a call of the cutover webhook if the inventory names one, and otherwise a question for the operator. */
    Step askProducers(String purpose, String question) {
        return migration
                .nodes()
                .cluster()
                .target()
                .flatMap(target -> target.cutover())
                .flatMap(Cutover::webhook)
                .<Step>map(webhook -> new Webhook(webhook.url(), webhook.secret(), purpose))
                .orElseGet(() -> new Gate(question));
    }

    StepDraft awaitQuietStep() {
        return StepDraft.of(
                        "producers",
                        "quiet-" + source(),
                        "Check that no producer writes to " + source() + " any more",
                        new AwaitQuiet(source(), quietTime()),
                        quietTime().plus(CHECK_DURATION))
                .withTimeLimit(quietTime().plusDays(1))
                .withReason("A forgotten producer would write records that no consumer reads"
                        + (migration.keepsSource() ? "." : ", and fail when the source stops."))
                .notUndone("This step changes nothing.");
    }

    StepDraft awaitWritesStep() {
        return StepDraft.of(
                        "producers",
                        "arriving-" + target(),
                        "Check that records arrive in " + target(),
                        new AwaitWrites(target()),
                        CHECK_DURATION)
                .withTimeLimit(Duration.ofDays(1))
                .withReason("Stopped producers write nothing to the old cluster either. Only this step shows that they"
                        + " write to the new one.")
                .notUndone("This step changes nothing.");
    }

    StepDraft pointOfNoReturnStep(String statement, String reason) {
        return StepDraft.of(
                        "point of no return",
                        "point-of-no-return",
                        "Give up the rollback to " + source(),
                        new PointOfNoReturn(statement),
                        OPERATOR_DURATION)
                .withReason(reason)
                .notUndone("This is the point of no return.")
                .withTimeLimit(OPERATOR_TIMEOUT);
    }

    StepDraft awaitNoGroupsStep() {
        return StepDraft.of(
                        "retirement",
                        "leave-" + source(),
                        "Check that no group reads in " + source() + " any more",
                        new LeaveGroups(source()),
                        OPERATOR_DURATION)
                .withTimeLimit(OPERATOR_TIMEOUT)
                .withReason("A consumer that still polls " + source()
                        + (migration.keepsSource() ? " would get no more records." : " would fail when it stops."))
                .notUndone("This step changes nothing.");
    }

    Optional<Duration> findKeepOldData() {
        return Provisioning.of(migration.nodes().cluster()).keepOldData();
    }

    StepDraft retireSourceStep() {
        return migration.keepsSource() ? leaveSourceStep() : stopBrokersStep();
    }

    private StepDraft leaveSourceStep() {
        return StepDraft.of(
                        "retirement",
                        "finish-" + source(),
                        "Check the moved topics in " + source() + " a last time",
                        new TwoClusterStep.LeaveSource(source()),
                        DURATION_PER_NODE)
                .withTimeLimit(quietTime().plusDays(1))
                .withReason(
                        "Records that are neither copied nor read would stay behind. No broker stops, and nothing is deleted.")
                .notUndone("The point of no return has been passed.");
    }

    private StepDraft stopBrokersStep() {
        return StepDraft.of(
                        "retirement",
                        "retire-" + source(),
                        "Stop the brokers of " + source(),
                        RetirementSteps.ofOldBrokers(
                                        migration.nodes(),
                                        migration.nodes().sourceNodes(),
                                        migration.sourceBroker(),
                                        migration.sourceState().map(SourceState::view))
                                .withKeepData(findKeepOldData()),
                        DURATION_PER_NODE)
                .withReason("Right before they stop, Convoy checks again that no topic is hidden from it,"
                        + " that none has grown for "
                        + DurationText.format(quietTime())
                        + " (target.clientsQuiet), and that the last records have been read or"
                        + " copied. It cannot see a producer that writes more rarely.")
                .notUndone("The point of no return has been passed.");
    }
}
