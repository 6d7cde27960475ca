package io.convoy.engine.cassandra.planning;

import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.KeyspaceMigration;
import io.convoy.engine.cassandra.preflight.OperatorReplication;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.StepDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates the steps that add the new datacenter to the replication of each keyspace, so that writes begin to reach it.
 * A keyspace's "prepared" replication lists only the existing datacenters; its "expanded" replication also includes the
 * new one.
 */
final class ReplicationPhase {

    static final String PHASE = "replication";
    private static final int TYPICAL_KEYSPACES = 8;

    private final DatacenterMigration migration;
    private final WorkRates rates;
    private final KeyspaceDrafts drafts;

    ReplicationPhase(DatacenterMigration migration, PlanningPolicy policy) {
        this.migration = migration;
        this.rates = policy.rates();
        this.drafts = KeyspaceDrafts.of(migration, policy);
    }

    /**
     * Returns the steps that extend the replication of one batch of keyspaces (the keyspaces that are migrated
     * together) to the new datacenter. The first batch also checks the new nodes' settings before they get any user
     * keyspace.
     */
    List<StepDraft> createSteps(boolean isFirstBatch) {
        // A follow-up plan repeats the changes, because the guards learn from them which replicas it later withdraws.
        List<KeyspaceMigration> pendingKeyspaces = migration.keyspaces().stream()
                .filter(keyspace -> migration.isFollowUp() || !keyspace.isAlreadyExpanded())
                .toList();
        List<StepDraft> steps = new ArrayList<>();
        pendingKeyspaces.stream()
                .filter(KeyspaceMigration::isSystemAuth)
                .forEach(auth -> steps.addAll(List.of(draftReplication(auth), draftRepair(auth))));
        if (isFirstBatch) {
            steps.addAll(SettingsSteps.draftChecksAfterRoles(migration, PHASE));
        }
        ClientSteps.draftEmptyDatacenterCheck(migration, isFirstBatch, PHASE).ifPresent(steps::add);
        pendingKeyspaces.stream()
                .filter(keyspace -> !keyspace.isSystemAuth())
                .map(this::draftReplication)
                .forEach(steps::add);
        if (migration.observedTopology().isEmpty()) {
            steps.add(draftKeyspacePlaceholder(
                    PHASE, "replicate-keyspaces", "replicate each keyspace to " + migration.targetName(), rates));
        }
        return steps;
    }

    static StepDraft draftKeyspacePlaceholder(String phase, String slug, String title, WorkRates rates) {
        return new GeneralStep.Placeholder("the keyspaces")
                .toDraft(phase, slug, title, rates.schemaChange().multipliedBy(TYPICAL_KEYSPACES));
    }

    private StepDraft draftReplication(KeyspaceMigration keyspace) {
        String name = keyspace.name();
        String target = migration.targetName();
        StepDraft draft = drafts.draftReplication(new SetReplication(name, keyspace.expandedReplication()));
        if (OperatorReplication.isManagedByOperator(name, migration)) {
            return draft.withReason(
                            "k8ssandra-operator may have done so already; the repair that follows is left to Convoy.")
                    .notUndone(
                            "As long as the new cluster is there, its operator would put it back. The rollback changes"
                                    + " it when the new nodes are gone.");
        }
        if (keyspace.isSystemAuth()) {
            return draft.withReason("This comes first, so that users and Convoy can log in to the new nodes.")
                    .undoneBy(
                            new SetReplication(name, withOneReplica(keyspace.preparedReplication())),
                            "One replica must stay in " + target
                                    + " while its nodes are active (Cassandra refuses to remove it); it is removed"
                                    + " when the nodes have left.");
        }
        return draft.withReason(explainReplication(keyspace))
                .undoneBy(
                        new SetReplication(name, keyspace.preparedReplication()),
                        "Back to " + keyspace.preparedReplication()
                                + "; the copies on the new nodes are deleted with them.");
    }

    /** Returns the replication with one replica in each new datacenter. */
    private Replication withOneReplica(Replication baseReplication) {
        Replication replication = baseReplication;
        for (String datacenter : migration.newDatacenters()) {
            replication = replication.withReplicas(datacenter, 1);
        }
        return replication;
    }

    private String explainReplication(KeyspaceMigration keyspace) {
        String target = migration.targetName();
        if (keyspace.isSystem()) {
            return "Cassandra itself writes here. Without replicas in " + target
                    + ", repairs and traces fail once the old datacenter is gone.";
        }
        return "From here on every write reaches " + target
                + ", so the rebuild only has to copy older data. A rebuild before this change would stream nothing and"
                + " still report success.";
    }

    private StepDraft draftRepair(KeyspaceMigration keyspace) {
        return StepDraft.of(
                        PHASE,
                        "repair-" + keyspace.name(),
                        "Repair " + keyspace.name() + " over both datacenters",
                        new RepairKeyspace(
                                keyspace.name(),
                                Stream.concat(
                                                migration.allMigrationsOfPlan().stream()
                                                        .map(DatacenterMigration::source),
                                                migration.newDatacenters().stream())
                                        .distinct()
                                        .toList()),
                        rates.estimateSmallRepair(migration))
                .withReason("Until then the new nodes know no roles and refuse every login.")
                .notUndone("A repair only adds missing data to replicas.");
    }
}
