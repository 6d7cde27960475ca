package io.convoy.engine.cassandra.planning;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.KeyspaceMigration;
import io.convoy.engine.cassandra.preflight.OperatorReplication;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.StepDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates the steps that remove the old datacenter. Cassandra refuses to remove a datacenter with active nodes from
 * system_auth, which dictates the order: system_auth is reduced to one replica there, all other keyspaces lose their
 * replicas, the nodes are decommissioned, and only then is the datacenter removed from system_auth.
 *
 * <p>A keyspace's "expanded" replication includes both the old (source) and the new (target) datacenter; its "final"
 * replication omits the old one.
 */
final class RetirementPhase {

    static final String PHASE = "retirement";
    static final String NO_UNDO_NOTE = "This step comes after the point of no return.";

    private final DatacenterMigration migration;
    private final WorkRates rates;

    RetirementPhase(DatacenterMigration migration, PlanningPolicy policy) {
        this.migration = migration;
        this.rates = policy.rates();
    }

    /**
     * Returns the steps that remove the old datacenter from all keyspaces and from the ring.
     *
     * @param retirementSteps the final steps that delete the nodes, which depend on whether a provisioning tool or
     *     Kubernetes runs them
     */
    List<StepDraft> createSteps(List<StepDraft> beforeDecommissionSteps, List<StepDraft> retirementSteps) {
        Optional<KeyspaceMigration> systemAuth = migration.keyspaces().stream()
                .filter(KeyspaceMigration::isSystemAuth)
                .findFirst();
        List<StepDraft> steps = new ArrayList<>();
        systemAuth
                .filter(any -> !hasLeftRing())
                .map(this::draftSystemAuthShrink)
                .ifPresent(steps::add);
        migration.keyspaces().stream()
                .filter(keyspace -> !keyspace.isSystemAuth())
                .map(this::draftKeyspaceWithdrawal)
                .forEach(steps::add);
        if (migration.observedTopology().isEmpty()) {
            steps.add(ReplicationPhase.draftKeyspacePlaceholder(
                    PHASE,
                    "withdraw-keyspaces",
                    "remove " + migration.source() + " from the replication of each keyspace",
                    rates));
        }
        steps.addAll(beforeDecommissionSteps);
        steps.addAll(draftDecommissions());
        systemAuth.map(this::draftSystemAuthWithdrawal).ifPresent(steps::add);
        steps.addAll(retirementSteps);
        return steps;
    }

    /** Returns the snapshot of the old datacenter, if its data is kept. */
    Optional<StepDraft> draftSnapshot() {
        return Provisioning.of(migration.cluster())
                .keepOldData()
                .filter(kept -> !hasLeftRing())
                .map(kept -> StepDraft.of(
                                PHASE,
                                "snapshot-" + migration.source(),
                                "Take a snapshot on the nodes of " + migration.source(),
                                new CassandraStep.TakeSnapshot(migration.source()),
                                rates.nodeLeave())
                        .withReason(
                                "The old data is kept (target.keepOldData). Without a snapshot, a cleanup or a dropped table could still remove it from the old nodes.")
                        .notUndone(NO_UNDO_NOTE));
    }

    private boolean hasLeftRing() {
        return migration.isSourceWithdrawn() && migration.sourceNodes().isEmpty();
    }

    private StepDraft draftSystemAuthShrink(KeyspaceMigration systemAuth) {
        Replication singleReplica = systemAuth.expandedReplication().withReplicas(migration.source(), 1);
        return draftWithdrawal(systemAuth, singleReplica)
                .named("shrink-" + systemAuth.name(), "Leave one replica of system_auth in " + migration.source())
                .withReason(
                        "Cassandra refuses to remove a datacenter with active nodes from system_auth, and refuses to"
                                + " decommission nodes below its replication factor; one replica satisfies both.");
    }

    private StepDraft draftKeyspaceWithdrawal(KeyspaceMigration keyspace) {
        return draftWithdrawal(keyspace, findWithdrawnReplication(keyspace))
                .withReason("A node that is still a replica must stream its data away before it leaves, to nodes that"
                        + " leave next. Without replicas each node leaves within seconds."
                        + (migration.comparedKeyspaces().contains(keyspace.name())
                                ? " Convoy first checks that no hint is left and that the last pass has ended."
                                : ""));
    }

    /**
     * Returns the keyspace's replication without the old datacenter. A system keyspace that k8ssandra-operator manages
     * loses all of the plan's old datacenters at once, because the operator removes them all once they are detached
     * from the new K8ssandraCluster. If the step kept one of them, Convoy and the operator would keep overwriting each
     * other's replication.
     */
    private Replication findWithdrawnReplication(KeyspaceMigration keyspace) {
        Replication replication = keyspace.finalReplication();
        if (keyspace.isSystem() && OperatorReplication.isManagedByOperator(keyspace.name(), migration)) {
            for (DatacenterMigration other : migration.allMigrationsOfPlan()) {
                replication = replication.withoutDatacenter(other.source());
            }
        }
        return replication;
    }

    private StepDraft draftSystemAuthWithdrawal(KeyspaceMigration systemAuth) {
        return draftWithdrawal(systemAuth, systemAuth.finalReplication())
                .withReason("Cassandra allows this now that no node of " + migration.source()
                        + " is active. Without this step"
                        + " the role 'cassandra' could not log in, because its login reads at QUORUM over both"
                        + " datacenters.");
    }

    private StepDraft draftWithdrawal(KeyspaceMigration keyspace, Replication replication) {
        return KeyspaceDrafts.draftWithdrawal(
                migration.source(),
                new SetReplication(keyspace.name(), replication),
                rates.schemaChange(),
                rates.estimatePass(migration));
    }

    private List<StepDraft> draftDecommissions() {
        List<String> addresses = migration.sourceNodes().stream()
                .map(PlannedNode::address)
                .flatMap(Optional::stream)
                .toList();
        List<StepDraft> steps = new ArrayList<>();
        int unknown = migration.sourceNodes().size() - addresses.size();
        if (migration.observedTopology().isEmpty() && unknown > 0) {
            steps.add(new GeneralStep.Placeholder("the nodes' addresses")
                    .toDraft(
                            PHASE,
                            "decommission-nodes",
                            "decommission " + Plurals.format(unknown, "node") + " of " + migration.source()
                                    + ", one at a time",
                            rates.nodeLeave().multipliedBy(unknown)));
        }
        for (int i = 0; i < addresses.size(); i++) {
            steps.add(draftDecommission(addresses.get(i), i == addresses.size() - 1));
        }
        return steps;
    }

    private StepDraft draftDecommission(String address, boolean isLast) {
        String rationale = isLast
                ? "The last node leaves with --force: it holds the last replica of system_auth here, whose data also"
                        + " exists in "
                        + migration.targetName() + "."
                : "One node at a time, so that the ring agrees on each before the next. A node that is down is removed"
                        + " by its host id instead.";
        return StepDraft.of(
                        PHASE,
                        "decommission-" + address,
                        "Decommission " + address,
                        new DecommissionNode(address, migration.source(), isLast, findPodHostId(address)),
                        rates.nodeLeave())
                .withReason(rationale)
                .notUndone(NO_UNDO_NOTE);
    }

    /** Returns the host id of a node on Kubernetes, whose address changes when its pod is replaced. */
    private Optional<String> findPodHostId(String address) {
        return migration
                .members()
                .filter(member -> migration.cluster().movesWithinKubernetes()
                        && member.address().equals(address))
                .map(RingMember::hostId)
                .findFirst();
    }
}
