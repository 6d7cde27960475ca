package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.KeyspaceMigration;
import io.convoy.plan.model.CassandraStep.CheckEmptyDatacenter;
import io.convoy.plan.model.CassandraStep.ProveNoClients;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Creates the steps that check to which datacenter clients send their requests. */
final class ClientSteps {

    private static final Duration TIME_LIMIT = Duration.ofDays(1);

    private ClientSteps() {}

    /**
     * Returns the check that no client uses the new datacenter yet. It runs once the new nodes accept logins, before
     * the batch's first user keyspace is replicated. Returns empty if the batch has no such keyspace.
     */
    static Optional<StepDraft> draftEmptyDatacenterCheck(
            DatacenterMigration migration, boolean isFirstBatch, String phase) {
        List<KeyspaceMigration> userKeyspaces = migration.keyspaces().stream()
                .filter(keyspace -> !keyspace.isSystem())
                .toList();
        if (userKeyspaces.stream().allMatch(KeyspaceMigration::isAlreadyExpanded)) {
            return Optional.empty();
        }
        String target = migration.targetName();
        boolean followsComparison =
                !isFirstBatch || userKeyspaces.stream().anyMatch(KeyspaceMigration::isAlreadyExpanded);
        return Optional.of(StepDraft.of(
                        phase,
                        "check-empty-" + target,
                        "Check that no client uses " + target + " yet",
                        new CheckEmptyDatacenter(
                                target,
                                isFirstBatch && migration.sourceSettings().requiresLogin(),
                                followsComparison),
                        CutoverPhase.SAMPLE_INTERVAL)
                .withTimeLimit(TIME_LIMIT)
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
    static StepDraft draftClientsStoppedProof(String source, String rationale) {
        return draftProof("prove-standstill-", new ProveNoClients(source, CutoverPhase.SAMPLE_INTERVAL), rationale);
    }

    /** Returns the proof that every client has left the source datacenter. */
    static StepDraft draftClientsMovedProof(DatacenterMigration migration) {
        return draftProof(
                "prove-no-clients-",
                createNoClientsProof(migration.source(), migration),
                "A forgotten client keeps working until the old replicas are withdrawn, and then fails. The request counters also show a"
                        + " client that came and went. Convoy compares them again at the point of no return and before each keyspace is withdrawn.");
    }

    /**
     * Returns the step that proves that a datacenter has no clients. The inventory's quiet period applies only if the
     * migration replaces a datacenter, because otherwise no client was moved.
     */
    static ProveNoClients createNoClientsProof(String datacenter, DatacenterMigration migration) {
        Duration quietPeriod = migration
                .clientQuietPeriod()
                .filter(ignored -> migration.replacesSource())
                .orElse(CutoverPhase.SAMPLE_INTERVAL);
        return new ProveNoClients(datacenter, quietPeriod, Optional.of(true));
    }

    /** Extends a step's time limit so that it covers the quiet period of its undo, which has the same limit. */
    static Duration limitWithQuietTime(Duration limit, DatacenterMigration migration) {
        return limit.plus(migration
                .clientQuietPeriod()
                .map(quietPeriod -> quietPeriod.multipliedBy(4))
                .orElse(Duration.ZERO));
    }

    private static StepDraft draftProof(String idPrefix, ProveNoClients step, String rationale) {
        return StepDraft.of(
                        CutoverPhase.PHASE,
                        idPrefix + step.datacenter(),
                        "Check that no client is left on " + step.datacenter(),
                        step,
                        step.apart().plus(CutoverPhase.SAMPLE_INTERVAL))
                .withTimeLimit(Collections.max(List.of(TIME_LIMIT, StepDraft.defaultLimit(step.apart()))))
                .withReason(rationale)
                .notUndone("This step changes nothing.");
    }
}
