package io.convoy.engine.cassandra.planning;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.KeyspaceMigration;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.CassandraStep.DeliverHints;
import io.convoy.migration.plan.model.CassandraStep.FreezeSchema;
import io.convoy.migration.plan.model.CassandraStep.ReleaseSchema;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the steps that copy the existing data to the new datacenter and then compare its rows with those of the old
 * datacenter. A schema freeze blocks DROP and TRUNCATE during the copy. The freeze first waits for open permits, which
 * are client jobs' time-limited rights to change the schema.
 */
final class RebuildPhase {

    private static final Duration EXPECTED_FREEZE_TIME = Duration.ofMinutes(1);
    /**
     * The time limit of the step that blocks DROP and TRUNCATE. The step first waits for client jobs to return their
     * permits to change the schema, which may take hours.
     */
    private static final Duration FREEZE_TIME_LIMIT = Duration.ofHours(6);

    private final DatacenterMigration migration;
    private final KeyspaceDrafts drafts;
    private final WorkRates rates;

    private RebuildPhase(DatacenterMigration migration, PlanningPolicy policy) {
        this.migration = migration;
        this.drafts = KeyspaceDrafts.of(migration, policy);
        this.rates = policy.rates();
    }

    /** Creates the steps for datacenters that are copied side by side. A platform's own rebuild takes only one. */
    static List<StepDraft> createSteps(
            List<DatacenterMigration> migrations, PlanningPolicy policy, NodeLifecycleSteps nodeSteps) {
        List<RebuildPhase> phases =
                migrations.stream().map(each -> new RebuildPhase(each, policy)).toList();
        RebuildPhase first = phases.get(0);
        List<StepDraft> steps = new ArrayList<>(List.of(first.draftSchemaFreeze()));
        Optional<List<StepDraft>> customFill = nodeSteps.customFillSteps(first.migration);
        Optional<Duration> longestFreeze = customFill.isEmpty()
                ? Optional.of(MigrationTarget.longestFreezeOf(first.migration.cluster()))
                : Optional.empty();
        steps.addAll(customFill.orElseGet(() -> List.of(first.draftRebuild(phases))));
        for (RebuildPhase phase : phases) {
            phase.migration
                    .keyspacesWithViews()
                    .forEach(keyspace -> steps.add(phase.draftViewRepair(keyspace, longestFreeze)));
        }
        steps.add(first.draftSchemaRelease());
        phases.forEach(phase -> steps.add(phase.draftComparison()));
        return steps;
    }

    private StepDraft draftViewRepair(String keyspace, Optional<Duration> longestFreeze) {
        return drafts.draftViewRepair(keyspace, longestFreeze, rates.estimatePass(migration))
                .withReason("A view and its table are on different nodes and are copied at different times. If a row"
                        + " changed in between, the new view may still have its old entry. Only a repair"
                        + " removes it.")
                .notUndone("A repair only adds missing writes and deletions to replicas.");
    }

    private StepDraft draftSchemaFreeze() {
        return StepDraft.of(
                        "freeze",
                        "freeze-schema",
                        freezeTitle(),
                        new FreezeSchema(migration.allDatacenters()),
                        EXPECTED_FREEZE_TIME)
                .withReason(explainFreeze())
                .undoneBy(new ReleaseSchema(), "Jobs that wait for a permit can continue.")
                .withTimeLimit(FREEZE_TIME_LIMIT);
    }

    private String freezeTitle() {
        if (hasGuardrails()) {
            return "Block DROP and TRUNCATE of tables";
        }
        return migration.revokesDropPermissions()
                ? "Stop permits and revoke DROP permissions"
                : "Stop permits for DROP and TRUNCATE";
    }

    private String explainFreeze() {
        String risk =
                "A DROP TABLE makes the rebuild of that table fail. A TRUNCATE lets it succeed but brings the truncated rows back. ";
        if (hasGuardrails()) {
            return risk
                    + "Convoy waits for open permits, then every node of every datacenter refuses both, because each coordinator decides on its own."
                    + " On 5.0 the nodes also refuse DROP KEYSPACE and ALTER TABLE, while data is being streamed. CREATE TABLE stays allowed.";
        }
        return risk + "This Cassandra version has no guardrails. Convoy waits for open permits and grants no new ones. "
                + (migration.revokesDropPermissions()
                        ? "It then stores and revokes every role's DROP permissions, and clears the nodes' permissions caches. TRUNCATE cannot be refused."
                        : "The nodes refuse nothing.")
                + " The rebuild detects a truncation and copies its keyspace again.";
    }

    private boolean hasGuardrails() {
        return migration.sourceHas(NodeFeature.GUARDRAILS);
    }

    private StepDraft draftRebuild(List<RebuildPhase> phases) {
        String target = migration.targetName();
        // All new nodes are rebuilt at once. The throttle and the latency brake protect the clients.
        CassandraStep.RebuildDatacenter step = CassandraStep.RebuildDatacenter.join(phases.stream()
                .map(phase -> phase.drafts.createRebuild(
                        phase.rebuiltKeyspaces(), phase.migration.target().nodeCount()))
                .toList());
        DatacenterMigration slowest = phases.stream()
                .map(phase -> phase.migration)
                .max(Comparator.comparing(rates::estimateRebuild))
                .orElseThrow();
        return drafts.draftRebuild(step, rates.estimateRebuild(slowest))
                .withReason(
                        "A plain rebuild reads each range from one replica, the same for all new nodes, and can lose"
                                + " rows that only a quorum had. Here each new replica of a range reads from a"
                                + " different replica of the source, so that whatever a quorum of "
                                + migration.source() + " had before the copy, a quorum read in "
                                + target
                                + " finds. If a new node misses a write during the copy, a later pass" + " brings it. "
                                + (phases.size() > 1
                                        ? "The same holds for each datacenter, and they are copied side by side. "
                                        : "")
                                + rates.explainRebuildEstimate(slowest))
                .undoneBy(
                        new DeliverHints(target),
                        "The new nodes first deliver their hints. If clients may have written there, the old replicas also run a pass before each keyspace loses its new replicas.");
    }

    private StepDraft draftSchemaRelease() {
        return StepDraft.of(
                        "release",
                        "release-schema",
                        migration.revokesDropPermissions()
                                ? "Restore DROP permissions and grant permits again"
                                : "Allow DROP and TRUNCATE again",
                        new ReleaseSchema(),
                        EXPECTED_FREEZE_TIME)
                .withReason("Jobs that drop tables have been waiting since the freeze. From here on a drop reaches both"
                        + " datacenters.")
                .notUndone("A rollback streams nothing, so it needs no freeze.");
    }

    private StepDraft draftComparison() {
        String target = migration.targetName();
        // A datacenter that gets no clients from this plan has no later step for its pass.
        Duration expected = rates.estimateSample(
                        migration,
                        drafts.policy()
                                .findSamplePercentages(migration.cluster(), migration.comparedKeyspaces())
                                .orElse(Map.of()))
                .plus(migration.replacesSource() ? Duration.ZERO : rates.estimatePass(migration));
        StepDraft draft = drafts.draftComparison(migration.comparedKeyspaces(), false, expected);
        return draft.withReason(
                        "A rebuild reports success even when it has streamed nothing. Convoy checks each node's size, and reads rows of every table for at most "
                                + DurationText.format(VerifyDatacenter.LONGEST_SAMPLE)
                                + ", unless 'compare' sets their share. Any doubt makes a pass due.")
                .undoneBy(
                        ClientSteps.createNoClientsProof(target, migration),
                        "This check has nothing to undo. But from here on a rollback removes replicas from " + target
                                + ", so it first checks that no client is left there.")
                .withTimeLimit(ClientSteps.limitWithQuietTime(draft.limit(), migration));
    }

    /**
     * Returns the keyspaces to rebuild. This excludes system_auth, which was repaired earlier because logins need it.
     */
    private List<String> rebuiltKeyspaces() {
        return migration.keyspaces().stream()
                .filter(keyspace -> !keyspace.isSystemAuth())
                .map(KeyspaceMigration::name)
                .toList();
    }
}
