package io.convoy.engine.cassandra.planning;

import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.KeyspaceMigration;
import io.convoy.engine.cassandra.preflight.OperatorReplication;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.Access;
import io.convoy.migration.plan.model.CassandraStep.CheckFiles;
import io.convoy.migration.plan.model.CassandraStep.DropSuperuser;
import io.convoy.migration.plan.model.CassandraStep.EnsureSuperuser;
import io.convoy.migration.plan.model.CassandraStep.PauseRepairs;
import io.convoy.migration.plan.model.CassandraStep.Preflight;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.ResumeRepairs;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Creates the steps that prepare a Cassandra cluster before the first new node starts. They pause Reaper, repeat the
 * preflight checks, create a superuser role for Convoy, verify the SSTables' checksums, and convert keyspaces to
 * NetworkTopologyStrategy.
 *
 * <p>A keyspace's "prepared" replication has an explicit factor for each existing datacenter. The steps that set it
 * have ids that begin with {@code settle-}. If that change moves rows to other nodes, the keyspace is repaired before
 * and after it.
 */
final class SafetyPhase {

    /** The estimated duration of a short step, such as a check that only reads the cluster. */
    static final Duration CHECK_DURATION = Duration.ofSeconds(10);

    private static final String PREFLIGHT_PHASE = "preflight";
    private static final String SAFETY_PHASE = "safety";

    private final DatacenterMigration migration;
    private final PlanningPolicy policy;

    SafetyPhase(DatacenterMigration migration, PlanningPolicy policy) {
        this.migration = migration;
        this.policy = policy;
    }

    /**
     * Returns the steps that prepare the cluster for new nodes, in execution order.
     *
     * @param preparationSteps additional steps that the nodes' platform, such as Kubernetes, needs; they follow the
     *     preflight check
     */
    List<StepDraft> draftSteps(List<StepDraft> preparationSteps) {
        List<StepDraft> steps = new ArrayList<>();
        if (hasReaper(migration)) {
            steps.add(draftPauseRepairs());
        }
        steps.add(draftPreflight());
        steps.addAll(preparationSteps);
        if (migration.sourceSettings().requiresLogin()) {
            steps.add(draftCreateSuperuser());
        }
        if (migration.observedTopology().filter(Topology::streamsEntireSstables).isPresent()) {
            steps.add(draftFileCheck(migration.allMigrationsOfPlan()));
        }
        for (KeyspaceMigration keyspace : migration.keyspaces()) {
            if (!keyspace.placementUnchanged()) {
                steps.add(draftRepairBeforeChange(keyspace));
            }
            keyspace.findIntermediateReplication(migration)
                    .ifPresent(replication -> steps.addAll(draftSecondReplica(keyspace, replication)));
            if (keyspace.isSystemAuth() || !keyspace.isAlreadyPrepared()) {
                steps.add(draftPerDatacenterReplication(keyspace));
            }
            if (!keyspace.placementUnchanged()) {
                steps.add(draftRepairAfterChange(keyspace));
            }
        }
        return steps;
    }

    static boolean hasReaper(DatacenterMigration migration) {
        return migration.cluster().access().flatMap(Access::reaper).isPresent();
    }

    private StepDraft draftPauseRepairs() {
        return StepDraft.of(PREFLIGHT_PHASE, "pause-repairs", "Pause Reaper", new PauseRepairs(), CHECK_DURATION)
                .withTimeLimit(Duration.ofDays(1))
                .withReason(
                        "A repair keeps a node from rebuilding and slows the copies down, and one of a keyspace whose"
                                + " replicas are being copied sends the same data twice.")
                .undoneBy(
                        new ResumeRepairs(migration.source()), "Reaper repairs " + migration.source() + " as before.");
    }

    private StepDraft draftPreflight() {
        return StepDraft.of(
                        PREFLIGHT_PHASE,
                        "preflight",
                        "Check for blockers",
                        new Preflight(migration.source(), migration.targetName()),
                        CHECK_DURATION)
                .withReason(
                        "Since the review a node may have gone down, a repair may have started or schema versions may"
                                + " differ. Each of these would break a later step at a worse time.")
                .notUndone("This step changes nothing.");
    }

    private StepDraft draftCreateSuperuser() {
        String role = policy.superuser();
        StepDraft draft = StepDraft.of(
                        SAFETY_PHASE,
                        "superuser-" + role,
                        "Create the superuser " + role,
                        new EnsureSuperuser(role, policy.password()),
                        policy.rates().schemaChange())
                .withReason(
                        "The role 'cassandra' logs in with a read at QUORUM over all datacenters, so it is locked out"
                                + " as soon as one of them is gone. Any other superuser logs in at LOCAL_ONE or"
                                + " LOCAL_QUORUM.");
        return isExistingSuperuser(role)
                ? draft.notUndone("The role existed before this plan.")
                : draft.undoneBy(new DropSuperuser(role), "The role is dropped again.");
    }

    private boolean isExistingSuperuser(String role) {
        return migration
                .observedTopology()
                .filter(topology -> topology.superusers().contains(role))
                .isPresent();
    }

    private List<StepDraft> draftSecondReplica(KeyspaceMigration keyspace, Replication replication) {
        String name = keyspace.name();
        return List.of(
                StepDraft.of(
                                SAFETY_PHASE,
                                "second-replica-" + name,
                                "Give " + name + " a second replica",
                                new SetReplication(name, replication),
                                policy.rates().schemaChange())
                        .withReason(
                                "Replicas are added one at a time, so that every quorum includes one that has the roles.")
                        .notUndone("The added replica may have the latest changes of roles."),
                StepDraft.of(
                                SAFETY_PHASE,
                                "second-replica-repair-" + name,
                                "Repair " + name + " on its second replica",
                                new RepairKeyspace(name, migration.existingDatacenters()),
                                estimateRepairDuration(keyspace))
                        .withReason("Otherwise the second and the third replica would form an empty quorum.")
                        .notUndone("A repair only adds missing data to replicas."));
    }

    private StepDraft draftPerDatacenterReplication(KeyspaceMigration keyspace) {
        StepDraft draft = StepDraft.of(
                        SAFETY_PHASE,
                        "settle-" + keyspace.name(),
                        "Set the replicas of " + keyspace.name() + " per datacenter",
                        new SetReplication(keyspace.name(), keyspace.preparedReplication()),
                        policy.rates().schemaChange())
                .withReason(explainReplicationChange(keyspace));
        if (keyspace.placementUnchanged()) {
            return draft.undoneBy(
                    new SetReplication(keyspace.name(), keyspace.currentReplication()),
                    "Back to " + keyspace.currentReplication()
                            + ", once the new nodes have left. Every row is where it was.");
        }
        if (keyspace.isSystemAuth()) {
            return draft.undoneBy(
                    new SetReplication(keyspace.name(), keyspace.preparedReplication()),
                    "Removes the new datacenter once its nodes have left; " + explainWhyReplicationStays(keyspace));
        }
        return draft.notUndone("It" + explainWhyReplicationStays(keyspace).substring(2));
    }

    private String explainReplicationChange(KeyspaceMigration keyspace) {
        if (OperatorReplication.isManagedByOperator(keyspace.name(), migration)) {
            return "k8ssandra-operator gives this keyspace three replicas in every datacenter as soon as the new"
                    + " cluster is there, without a repair. Convoy makes the change first, and repairs any replica"
                    + " that it adds.";
        }
        if (keyspace.isSystemAuth()) {
            return "A node that joins while system_auth is on SimpleStrategy becomes a replica of roles that it does"
                    + " not have, and logins fail. A rollback returns to the replication that is set here,"
                    + " once the new nodes have left: Cassandra refuses to remove a datacenter with active"
                    + " nodes from system_auth.";
        }
        return "SimpleStrategy ignores datacenters: the first node that joins anywhere would become a replica of rows"
                + " that it does not have, and reads would miss them.";
    }

    private StepDraft draftFileCheck(List<DatacenterMigration> migrations) {
        List<String> sources =
                migrations.stream().map(DatacenterMigration::source).distinct().toList();
        List<String> keyspaces = migrations.stream()
                .flatMap(each -> each.keyspaces().stream())
                .map(KeyspaceMigration::name)
                .distinct()
                .toList();
        return StepDraft.of(
                        SAFETY_PHASE,
                        "check-files-" + sources.get(0),
                        "Check the files of " + String.join(" and ", sources) + " for damage",
                        new CheckFiles(sources.get(0), keyspaces, Optional.of(sources.subList(1, sources.size()))),
                        Collections.max(migrations.stream()
                                .map(policy.rates()::estimateFileCheck)
                                .toList()))
                .withReason(
                        "The nodes copy whole files without looking into them (stream_entire_sstables), so that what a"
                                + " disk has damaged would be damaged in "
                                + String.join(" and ", migration.newDatacenters())
                                + " as well (CASSANDRA-21694). To go without this check, switch that off in their"
                                + " cassandra.yaml, restart them one by one, and plan again.")
                .notUndone("This step changes nothing.");
    }

    private static String explainWhyReplicationStays(KeyspaceMigration keyspace) {
        return "it stays on " + keyspace.preparedReplication() + ", because going back to "
                + keyspace.currentReplication() + " would move replicas to nodes that lack rows.";
    }

    private Duration estimateRepairDuration(KeyspaceMigration keyspace) {
        return keyspace.isSystem()
                ? policy.rates().estimateSmallRepair()
                : policy.rates().estimatePass(migration).multipliedBy(2);
    }

    private StepDraft draftRepairBeforeChange(KeyspaceMigration keyspace) {
        return StepDraft.of(
                        SAFETY_PHASE,
                        "repair-first-" + keyspace.name(),
                        "Repair " + keyspace.name() + " on its present replicas",
                        new RepairKeyspace(keyspace.name(), migration.existingDatacenters()),
                        estimateRepairDuration(keyspace))
                .withReason(
                        "The next step may keep only one of a row's replicas. A write that this replica missed would be on no replica afterwards, and no later repair would find it.")
                .notUndone("A repair only adds missing data to replicas.");
    }

    private StepDraft draftRepairAfterChange(KeyspaceMigration keyspace) {
        return StepDraft.of(
                        SAFETY_PHASE,
                        "settle-repair-" + keyspace.name(),
                        "Repair " + keyspace.name() + " on its new replicas",
                        new RepairKeyspace(keyspace.name(), migration.existingDatacenters()),
                        estimateRepairDuration(keyspace))
                .withReason(
                        OperatorReplication.isManagedByOperator(keyspace.name(), migration)
                                ? "Until then its new replicas are empty, and logins may fail."
                                : "Because of this cluster's racks, NetworkTopologyStrategy chooses other nodes than"
                                        + " SimpleStrategy did; until they are repaired, reads may miss rows.")
                .notUndone("A repair only adds missing data to replicas.");
    }
}
