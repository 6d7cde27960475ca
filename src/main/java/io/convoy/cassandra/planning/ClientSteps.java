package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.KeyspaceMove;
import io.convoy.plan.model.CassandraStep.CheckEmptyDatacenter;
import io.convoy.plan.model.CassandraStep.ProveNoClients;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Creates the steps that check to which datacenter clients send their requests. */
final class ClientSteps {

    private static final Duration LIMIT = Duration.ofDays(1);

    private ClientSteps() {}

    /**
     * Returns the check that no client uses the new datacenter yet. It runs once the new nodes accept logins, before
     * the batch's first user keyspace is replicated. Returns empty if the batch has no such keyspace.
     */
    static Optional<StepDraft> checkEmpty(DatacenterMigration move, boolean isFirstBatch, String phase) {
        List<KeyspaceMove> userKeyspaces = move.keyspaces().stream()
                .filter(keyspace -> !keyspace.isSystem())
                .toList();
        if (userKeyspaces.stream().allMatch(KeyspaceMove::isSpread)) {
            return Optional.empty();
        }
        String target = move.targetName();
        boolean followsComparison = !isFirstBatch || userKeyspaces.stream().anyMatch(KeyspaceMove::isSpread);
        return Optional.of(StepDraft.of(
                        phase,
                        "check-empty-" + target,
                        "Check that no client uses " + target + " yet",
                        new CheckEmptyDatacenter(
                                target, isFirstBatch && move.sourceSettings().requiresLogin(), followsComparison),
                        CutoverPhase.APART)
                .withTimeLimit(LIMIT)
                .withReason(
                        "A driver without a local datacenter sends a share of its requests to the new nodes. Once they are replicas, and"
                                + " until the rebuild has ended, they answer \"not found\" without an error. Convoy keeps watching until "
                                + target + " is verified.")
                .notUndone("This step changes nothing."));
    }

    /**
     * Returns the proof that every client has stopped. The applications are down meanwhile, so the inventory's quiet
     * period does not apply.
     */
    static StepDraft proveStandstill(String source, String why) {
        return prove("prove-standstill-", new ProveNoClients(source, CutoverPhase.APART), why);
    }

    /** Returns the proof that every client has left the source datacenter. */
    static StepDraft proveMoved(DatacenterMigration move) {
        return prove(
                "prove-no-clients-",
                noClientsOn(move.source(), move),
                "A forgotten client keeps working until the old replicas are withdrawn, and then fails. The request counters also show a"
                        + " client that came and went. Convoy compares them again at the point of no return and before each keyspace is withdrawn.");
    }

    /**
     * Returns the step that proves that a datacenter has no clients. The inventory's quiet period applies only if the
     * migration replaces a datacenter, because otherwise no client was moved.
     */
    static ProveNoClients noClientsOn(String datacenter, DatacenterMigration move) {
        Duration quiet = move.clientsQuiet().filter(ignored -> move.replaces()).orElse(CutoverPhase.APART);
        return new ProveNoClients(datacenter, quiet, Optional.of(true));
    }

    /** Extends a step's time limit so that it covers the quiet period of its undo, which has the same limit. */
    static Duration limitWithQuietTime(Duration limit, DatacenterMigration move) {
        return limit.plus(
                move.clientsQuiet().map(quiet -> quiet.multipliedBy(4)).orElse(Duration.ZERO));
    }

    private static StepDraft prove(String word, ProveNoClients step, String why) {
        return StepDraft.of(
                        CutoverPhase.PHASE,
                        word + step.datacenter(),
                        "Check that no client is left on " + step.datacenter(),
                        step,
                        step.apart().plus(CutoverPhase.APART))
                .withTimeLimit(Collections.max(List.of(LIMIT, StepDraft.defaultLimit(step.apart()))))
                .withReason(why)
                .notUndone("This step changes nothing.");
    }
}
