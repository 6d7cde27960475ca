package io.convoy.engine.cassandra.planning;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.Cutover;
import io.convoy.migration.plan.model.CassandraStep.DeliverHints;
import io.convoy.migration.plan.model.CassandraStep.FinishTransactions;
import io.convoy.migration.plan.model.CassandraStep.ProveNoClients;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.Webhook;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Creates the steps that move clients from the old datacenter to the new one: one by one, or all at once if they use
 * lightweight transactions. At LOCAL_SERIAL each datacenter runs Paxos on its own, so conflicting transactions could
 * succeed in both. No client that uses transactions may therefore start in the new datacenter while another remains in
 * the old one.
 *
 * <p>A {@code StepDraft} is a plan step that has no number yet. A "proof" is a step that checks that no client is left
 * in a datacenter.
 */
final class ClientCutoverSteps {

    /** This does not grow with the data, because the gate compares what has been missed before it asks for the stop. */
    private static final Duration EXPECTED_STANDSTILL_COMPARISON = Duration.ofSeconds(30);

    private final DatacenterMigration migration;
    private final PlanningPolicy policy;
    private final String source;
    private final String target;

    ClientCutoverSteps(DatacenterMigration migration, PlanningPolicy policy) {
        this.migration = migration;
        this.policy = policy;
        this.source = migration.source();
        this.target = migration.targetName();
    }

    List<StepDraft> createSteps() {
        StepDraft proof = ClientSteps.draftClientsMovedProof(migration);
        if (!migration.hasTransactions()) {
            return List.of(draftClientMove(), proof);
        }
        // The steps' undo actions are chosen so that a rollback, which runs them last to first, follows the same
        // sequence as this list: stop the clients, compare the data, and start the clients, but this time in the old
        // datacenter.
        return List.of(
                draftComparisonBeforeStop(),
                draftClientStop(),
                draftClientsStoppedProof(),
                draftFinishTransactions(),
                draftHintDelivery(),
                draftComparisonWhileStopped(),
                draftClientStart(),
                proof.undoneBy(
                        createComparison(false),
                        "The datacenters are compared before the clients stop, to keep their downtime short."));
    }

    /**
     * Creates a step that compares the rows of both datacenters again, covering only the ranges in which a replica may
     * have missed a write since the last comparison.
     *
     * @param areClientsStopped whether the step runs during the downtime, in which case counter tables and materialized
     *     views are left to a later comparison
     */
    private VerifyDatacenter createComparison(boolean areClientsStopped) {
        return KeyspaceDrafts.of(migration, policy)
                .createRepeatedComparison(migration.comparedKeyspaces(), areClientsStopped);
    }

    private StepDraft draftComparisonBeforeStop() {
        return draftComparison("verify-before-stop-", " before the clients stop", false)
                .withReason("Whatever is compared and repaired now does not prolong the clients' downtime.")
                .notUndone("This step changes nothing.");
    }

    private StepDraft draftHintDelivery() {
        return StepDraft.of(
                        CutoverPhase.PHASE,
                        "deliver-commits-" + source,
                        "Wait until " + source + " has delivered the last commits",
                        new DeliverHints(source),
                        CutoverPhase.SAMPLE_INTERVAL.multipliedBy(2))
                .withReason("A transaction at LOCAL_SERIAL does not wait for its commit to reach " + target
                        + ". A commit that a new node missed is still a hint on an old node.")
                .undoneBy(
                        createFinishTransactions(),
                        "Transactions in " + target + " are finished before clients go back.");
    }

    private StepDraft draftComparisonWhileStopped() {
        return draftComparison("verify-standstill-", " while the clients are stopped", true)
                .withReason(
                        "If " + target
                                + " lacked a commit, the same IF NOT EXISTS could succeed there a second time, and its later timestamp would hide that from every later comparison. Restart no node while the clients are down: its data would be compared again.")
                .undoneBy(
                        new ProveNoClients(target, CutoverPhase.SAMPLE_INTERVAL),
                        "No client starts on " + source + " again before the last one has left " + target + ".");
    }

    private StepDraft draftComparison(String idPrefix, String titleSuffix, boolean areClientsStopped) {
        return StepDraft.of(
                        CutoverPhase.PHASE,
                        idPrefix + target,
                        "Compare " + target + " with " + source + titleSuffix,
                        createComparison(areClientsStopped),
                        areClientsStopped
                                ? EXPECTED_STANDSTILL_COMPARISON
                                : policy.rates().estimateSecondComparison(migration))
                .withTimeLimit(StepDraft.defaultLimit(policy.rates().estimateComparison(migration)));
    }

    private StepDraft draftClientMove() {
        return draftOperatorStep(
                        "cutover",
                        "Move all clients from " + source + " to " + target,
                        createMoveClientsGate(source, target))
                .withReason("The clients' owners do this: set contact points and local datacenter of every driver to "
                        + target + ". Both datacenters serve requests, so clients can move one by one."
                        + findLongestDowntime()
                                .map(bound ->
                                        " No client has to stop, so target.longestDowntime (" + bound + ") is met.")
                                .orElse(""))
                .undoneBy(
                        createMoveClientsGate(target, source),
                        "The clients move back to " + source
                                + ". It may lack writes that it missed meanwhile, so both sides are compared before "
                                + target + " loses any replica.");
    }

    private Step createMoveClientsGate(String fromDatacenter, String toDatacenter) {
        return createGateOrWebhook(
                "move clients from " + fromDatacenter + " to " + toDatacenter,
                "Do all clients of " + clusterName() + " use " + toDatacenter + " (contact points and local datacenter)"
                        + " and none of them " + fromDatacenter + " any more?");
    }

    private StepDraft draftClientStop() {
        return draftOperatorStep("stop-clients", "Stop all clients of " + clusterName(), createStopClientsGate())
                .withReason("They use lightweight transactions, which each datacenter decides on its own. If one client"
                        + " used "
                        + target + " while another used " + source
                        + ", two IF NOT EXISTS for the same key could both succeed. The applications are down"
                        + " from here until they have started on "
                        + target
                        + ". Convoy first rehearses its part, and shows the expected downtime with the question."
                        + findLongestDowntime()
                                .map(bound -> " It does not ask while that is above " + bound + ".")
                                .orElse(""))
                .undoneBy(createStartClientsGate(source), "The clients start on " + source + " again.");
    }

    private StepDraft draftClientsStoppedProof() {
        return ClientSteps.draftClientsStoppedProof(
                        source,
                        "The first client may start on " + target + " only after the last one has left " + source + ".")
                .undoneBy(
                        createComparison(true),
                        source + " must have every commit of " + target
                                + " before the clients start there. If they never started on " + target
                                + ", no commit is at risk if you override this undo.");
    }

    private Step createFinishTransactions() {
        return new FinishTransactions(List.of(source, target), migration.comparedKeyspaces());
    }

    private StepDraft draftFinishTransactions() {
        return StepDraft.of(
                        CutoverPhase.PHASE,
                        "finish-transactions",
                        "Finish lightweight transactions that were left half done",
                        createFinishTransactions(),
                        CutoverPhase.SAMPLE_INTERVAL)
                .withReason("If a client got no answer to a transaction, it may be accepted in " + source
                        + " and not yet be written. Only the next transaction there would write it, and from here on"
                        + " there is none.")
                .undoneBy(new DeliverHints(target), "The new nodes deliver the commits that old ones missed.");
    }

    private StepDraft draftClientStart() {
        return draftOperatorStep("start-clients", "Start all clients on " + target, createStartClientsGate(target))
                .withReason("No client is left on " + source + ", so from here on only " + target
                        + " decides transactions.")
                .undoneBy(createStopClientsGate(), "All clients stop before any of them goes back.");
    }

    private Step createStopClientsGate() {
        return createGateOrWebhook("stop clients", "Have all clients of " + clusterName() + " stopped?");
    }

    private Step createStartClientsGate(String datacenter) {
        return createGateOrWebhook(
                "start clients on " + datacenter,
                "Have all clients of " + clusterName() + " started on " + datacenter
                        + " (contact points and local datacenter), and none elsewhere?");
    }

    private static StepDraft draftOperatorStep(String id, String title, Step step) {
        return StepDraft.of(CutoverPhase.PHASE, id, title, step, CutoverPhase.EXPECTED_OPERATOR_TIME)
                .withTimeLimit(CutoverPhase.OPERATOR_TIME_LIMIT);
    }

    /**
     * Returns a step that calls the cutover webhook if the inventory configures one. Otherwise returns a gate: a step
     * that shows {@code question} to an operator and waits for confirmation.
     */
    private Step createGateOrWebhook(String purpose, String question) {
        return migration
                .cluster()
                .target()
                .flatMap(planned -> planned.cutover())
                .flatMap(Cutover::webhook)
                .<Step>map(hook -> createWebhookStep(hook, purpose))
                .orElseGet(() -> new Gate(question));
    }

    private static Step createWebhookStep(MigrationTarget.Webhook hook, String purpose) {
        return new Webhook(hook.url(), hook.secret(), purpose);
    }

    private Optional<String> findLongestDowntime() {
        return migration
                .cluster()
                .target()
                .flatMap(planned -> planned.clients().longestDowntime())
                .map(DurationText::format);
    }

    private String clusterName() {
        return migration.cluster().name().value();
    }
}
