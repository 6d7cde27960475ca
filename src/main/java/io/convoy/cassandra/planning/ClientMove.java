package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.Cutover;
import io.convoy.plan.model.CassandraStep.DeliverHints;
import io.convoy.plan.model.CassandraStep.FinishTransactions;
import io.convoy.plan.model.CassandraStep.ProveNoClients;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.plan.model.GeneralStep.Gate;
import io.convoy.plan.model.GeneralStep.Webhook;
import io.convoy.plan.model.Step;
import io.convoy.plan.model.StepDraft;
import java.util.List;
import java.util.Optional;

/**
 * Creates the steps that move clients from one datacenter to another: one by one, or all at once if they use
 * lightweight transactions. Each datacenter decides transactions on its own, so no such client may start in the new
 * datacenter while another remains in the old one.
 */
final class ClientMove {

    private final DatacenterMigration move;
    private final PlanningPolicy policy;
    private final String source;
    private final String target;

    ClientMove(DatacenterMigration move, PlanningPolicy policy) {
        this.move = move;
        this.policy = policy;
        this.source = move.source();
        this.target = move.targetName();
    }

    List<StepDraft> steps() {
        StepDraft proof = ClientSteps.proveMoved(move);
        if (!move.hasTransactions()) {
            return List.of(go(), proof);
        }
        // The undo steps are paired so that a rollback runs the same sequence with source and target swapped.
        return List.of(
                compareBeforeStop(),
                stop(),
                proofOfStandstill(),
                finish(),
                deliverHints(),
                compareInStandstill(),
                start(),
                proof.undoneBy(
                        comparison(false),
                        "The datacenters are compared before the clients stop, to keep their downtime short."));
    }

    private VerifyDatacenter comparison(boolean isStandstill) {
        return new VerifyDatacenter(
                target,
                source,
                move.comparedKeyspaces(),
                policy.samples(move),
                Optional.of(true),
                isStandstill ? Optional.of(true) : Optional.empty());
    }

    private StepDraft compareBeforeStop() {
        return compare("verify-before-stop-", " before the clients stop", false)
                .withReason("Whatever is compared and repaired now does not prolong the clients' downtime.")
                .notUndone("This step changes nothing.");
    }

    private StepDraft deliverHints() {
        return StepDraft.of(
                        CutoverPhase.PHASE,
                        "deliver-commits-" + source,
                        "Wait until " + source + " has delivered the last commits",
                        new DeliverHints(source),
                        CutoverPhase.APART.multipliedBy(2))
                .withReason("A transaction at LOCAL_SERIAL does not wait for its commit to reach " + target
                        + ". A commit that a new node missed is still a hint on an old node.")
                .undoneBy(finishTransactions(), "Transactions in " + target + " are finished before clients go back.");
    }

    private StepDraft compareInStandstill() {
        return compare("verify-standstill-", " while the clients are stopped", true)
                .withReason(
                        "If " + target
                                + " lacked a commit, the same IF NOT EXISTS could succeed there a second time, and its later timestamp would hide that from every later comparison. Restart no node from the previous comparison until this one: everything would be compared again while the clients are down.")
                .undoneBy(
                        new ProveNoClients(target, CutoverPhase.APART),
                        "No client starts on " + source + " again before the last one has left " + target + ".");
    }

    private StepDraft compare(String word, String moment, boolean isStandstill) {
        return StepDraft.of(
                        CutoverPhase.PHASE,
                        word + target,
                        "Compare " + target + " with " + source + moment,
                        comparison(isStandstill),
                        policy.pace().secondComparison(move))
                .withTimeLimit(StepDraft.defaultLimit(policy.pace().comparison(move)));
    }

    private StepDraft go() {
        return draft("cutover", "Move all clients from " + source + " to " + target, go(source, target))
                .withReason("The clients' owners do this: set contact points and local datacenter of every driver to "
                        + target + ". Both datacenters serve requests, so clients can move one by one.")
                .undoneBy(
                        go(target, source),
                        "The clients move back to " + source
                                + ". It may lack writes that it missed meanwhile, so both sides are compared before "
                                + target + " loses any replica.");
    }

    private Step go(String from, String to) {
        return ask(
                "move clients from " + from + " to " + to,
                "Do all clients of " + name() + " use " + to + " (contact points and local datacenter)"
                        + " and none of them " + from + " any more?");
    }

    private StepDraft stop() {
        return draft("stop-clients", "Stop all clients of " + name(), stopped())
                .withReason("They use lightweight transactions, which each datacenter decides on its own. If one client"
                        + " used "
                        + target + " while another used " + source
                        + ", two IF NOT EXISTS for the same key could both succeed. The applications are down"
                        + " from here until they have started on "
                        + target + ": some minutes if the new configuration is prepared.")
                .undoneBy(started(source), "The clients start on " + source + " again.");
    }

    private StepDraft proofOfStandstill() {
        return ClientSteps.proveStandstill(
                        source,
                        "The first client may start on " + target + " only after the last one has left " + source + ".")
                .undoneBy(
                        comparison(true),
                        source + " must have every commit of " + target
                                + " before the clients start there. If they never started on " + target
                                + ", no commit is at risk if you override this undo.");
    }

    private Step finishTransactions() {
        return new FinishTransactions(List.of(source, target), move.comparedKeyspaces());
    }

    private StepDraft finish() {
        return StepDraft.of(
                        CutoverPhase.PHASE,
                        "finish-transactions",
                        "Finish lightweight transactions that were left half done",
                        finishTransactions(),
                        CutoverPhase.APART)
                .withReason("If a client got no answer to a transaction, it may be accepted in " + source
                        + " and not yet be written. Only the next transaction there would write it, and from here on"
                        + " there is none.")
                .undoneBy(new DeliverHints(target), "The new nodes deliver the commits that old ones missed.");
    }

    private StepDraft start() {
        return draft("start-clients", "Start all clients on " + target, started(target))
                .withReason("No client is left on " + source + ", so from here on only " + target
                        + " decides transactions.")
                .undoneBy(stopped(), "All clients stop before any of them goes back.");
    }

    private Step stopped() {
        return ask("stop clients", "Have all clients of " + name() + " stopped?");
    }

    private Step started(String datacenter) {
        return ask(
                "start clients on " + datacenter,
                "Have all clients of " + name() + " started on " + datacenter
                        + " (contact points and local datacenter), and none elsewhere?");
    }

    private static StepDraft draft(String word, String title, Step step) {
        return StepDraft.of(CutoverPhase.PHASE, word, title, step, CutoverPhase.PEOPLE)
                .withTimeLimit(CutoverPhase.PEOPLE_AT_MOST);
    }

    private Step ask(String purpose, String question) {
        return move.cluster()
                .target()
                .flatMap(planned -> planned.cutover())
                .flatMap(Cutover::webhook)
                .<Step>map(hook -> webhook(hook, purpose))
                .orElseGet(() -> new Gate(question));
    }

    private static Step webhook(MigrationTarget.Webhook hook, String purpose) {
        return new Webhook(hook.url(), hook.secret(), purpose);
    }

    private String name() {
        return move.cluster().name().value();
    }
}
