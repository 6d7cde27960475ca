package io.convoy.engine.cassandra.planning;

import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.preflight.CassandraClusterMigration;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.preflight.KeyspaceMigration;
import io.convoy.engine.cassandra.preflight.OperatorReplication;
import io.convoy.engine.cassandra.preflight.PlanningPolicy;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.migration.plan.model.CassandraStep.ForgetRebuild;
import io.convoy.migration.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.PlatformPhases;
import io.convoy.migration.plan.model.PlatformPhases.DatacenterRebuildInput;
import io.convoy.migration.plan.model.StepDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Supplies the steps for nodes that a platform such as Kubernetes starts and stops. The platform stops nodes without
 * decommissioning them, so a rollback removes them from the ring afterwards. In this class, "the operator" is
 * k8ssandra-operator, and to "fill" a datacenter is to copy the existing data to it.
 */
final class PlatformNodeSteps implements NodeLifecycleSteps {

    private final CassandraClusterMigration clusterMigration;
    private final DatacenterMigration firstMigration;
    private final WorkRates rates;
    private final PlatformPhases platform;
    private final ProvisionerNodeSteps machineSteps;

    PlatformNodeSteps(CassandraClusterMigration clusterMigration, PlanningPolicy policy, PlatformPhases platform) {
        this.clusterMigration = clusterMigration;
        this.firstMigration = clusterMigration.firstMigration();
        this.rates = policy.rates();
        this.platform = platform;
        this.machineSteps = new ProvisionerNodeSteps(policy, List.of());
    }

    /**
     * Returns the results of the platform's planning checks. It adds a blocker for each datacenter of the ring that the
     * K8ssandraCluster does not list.
     */
    List<Finding> collectFindings() {
        List<Finding> findings = new ArrayList<>(platform.findings());
        firstMigration.existingDatacenters().stream()
                .filter(datacenter -> firstMigration.observedTopology().isPresent()
                        && firstMigration.cluster().movesWithinKubernetes())
                .filter(datacenter -> !platform.datacenters().contains(datacenter))
                .map(datacenter -> new Finding(
                        Finding.Severity.BLOCKER,
                        "datacenter " + datacenter,
                        "It is in the ring, but the K8ssandraCluster does not know it. The new operator would take its"
                                + " replicas of system_auth away, and no role could log in there.",
                        "Add it to spec.externalDatacenters of the old K8ssandraCluster, spelled exactly so, and plan"
                                + " again."))
                .forEach(findings::add);
        return findings;
    }

    @Override
    public List<StepDraft> preparationSteps() {
        return platform.prepareSteps();
    }

    /**
     * Returns the steps that start the nodes of all new datacenters. All datacenters start together, so only the
     * migration of the first new datacenter gets these steps. For any other, the list is empty.
     */
    @Override
    public List<StepDraft> startSteps(DatacenterMigration migration) {
        if (!isFirst(migration)) {
            return List.of();
        }
        List<StepDraft> steps = new ArrayList<>();
        firstMigration.keyspaces().stream()
                .filter(keyspace -> OperatorReplication.isManagedByOperator(keyspace.name(), firstMigration))
                .filter(keyspace -> !keyspace.isSystemAuth())
                .map(this::draftReplicationHold)
                .forEach(steps::add);
        firstMigration.newDatacenters().stream()
                .map(PlatformNodeSteps::draftNoNodesCheck)
                .forEach(steps::add);
        steps.addAll(platform.startSteps());
        if (platform.needsRolesForJmx()) {
            clusterMigration
                    .datacenterMigrations()
                    .forEach(each -> steps.add(SettingsSteps.draftLoginCheck(each, "require-login-")));
            steps.add(draftRoleRepair());
        }
        return steps;
    }

    /**
     * Returns a step that copies the CQL roles to the new nodes by repairing system_auth from the old datacenter. It
     * makes no JMX call to the new nodes, because they refuse JMX logins until they have the roles.
     */
    private StepDraft draftRoleRepair() {
        List<String> datacenters = Stream.concat(
                        Stream.of(firstMigration.source()), firstMigration.newDatacenters().stream())
                .toList();
        return StepDraft.of(
                        ProvisionPhase.PHASE,
                        "send-roles",
                        "Repair system_auth from " + firstMigration.source(),
                        new RepairKeyspace("system_auth", datacenters, Optional.of(firstMigration.source())),
                        rates.estimateSmallRepair())
                .withReason(
                        "With Reaper or an older operator, a node admits only Cassandra's roles to JMX, and the new nodes have none yet. Their operator has given them replicas of system_auth, but does not repair it.")
                .notUndone("A repair only adds missing data to replicas.");
    }

    @Override
    public List<StepDraft> beforeDecommissionSteps(DatacenterMigration migration) {
        return platform.beforeDecommissionSteps().getOrDefault(migration.source(), List.of());
    }

    private boolean isFirst(DatacenterMigration migration) {
        return migration.targetName().equals(firstMigration.targetName());
    }

    @Override
    public List<StepDraft> beforeFillSteps(DatacenterMigration migration) {
        return isFirst(migration) ? List.of() : List.of(draftForgetRebuild(migration.targetName()));
    }

    @Override
    public List<StepDraft> detachSteps() {
        return platform.detachSteps();
    }

    /**
     * Returns the steps that delete the old nodes. Machines are retired through the provisioner. The pods of all old
     * datacenters are deleted together, so only the plan's last datacenter gets their steps.
     */
    @Override
    public List<StepDraft> retirementSteps(DatacenterMigration migration) {
        if (migration.cluster().movesFromMachinesToKubernetes()) {
            return machineSteps.retirementSteps(migration);
        }
        DatacenterMigration lastMigration = clusterMigration
                .datacenterMigrations()
                .get(clusterMigration.datacenterMigrations().size() - 1);
        return migration.targetName().equals(lastMigration.targetName()) ? platform.retireSteps() : List.of();
    }

    @Override
    public List<StepDraft> aftercareSteps() {
        return platform.aftercareSteps();
    }

    @Override
    public Optional<List<StepDraft>> customFillSteps(DatacenterMigration migration) {
        return platform.rebuildPlanner()
                .map(rebuildPlanner -> rebuildPlanner.planRebuild(new DatacenterRebuildInput(
                        migration.targetName(),
                        migration.source(),
                        findFilledSibling(migration),
                        rates.estimateRebuild(migration))));
    }

    /**
     * Returns the plan's first new datacenter if the migration's own new datacenter can be rebuilt from it. The two
     * must differ, and the first must replicate every keyspace of the old datacenter, because a plain {@code nodetool
     * rebuild} streams all keyspaces from one datacenter.
     */
    private Optional<String> findFilledSibling(DatacenterMigration migration) {
        String firstTarget = firstMigration.targetName();
        boolean firstHasAllKeyspaces = observedKeyspaces(migration)
                .map(Keyspace::replication)
                .allMatch(replication ->
                        replication.replicasIn(migration.source()) == 0 || replication.replicasIn(firstTarget) > 0);
        return firstHasAllKeyspaces && !isFirst(migration) ? Optional.of(firstTarget) : Optional.empty();
    }

    private static Stream<Keyspace> observedKeyspaces(DatacenterMigration migration) {
        return migration.observedTopology().stream().flatMap(topology -> topology.keyspaces().stream());
    }

    /**
     * Returns a step that clears the new nodes' record of streamed ranges. k8ssandra-operator runs a rebuild of its own
     * before any data is available, and Cassandra records its ranges as streamed. Convoy's rebuild would otherwise skip
     * them.
     */
    private StepDraft draftForgetRebuild(String target) {
        return StepDraft.of(
                        "rebuild",
                        "forget-earlier-rebuild-" + target,
                        "Clear what the operator's own rebuild of " + target + " has noted",
                        new ForgetRebuild(target),
                        rates.schemaChange())
                .withReason(
                        "k8ssandra-operator fills every datacenter but the first of its cluster by a plain rebuild, from"
                                + " one that is empty itself. Cassandra would skip the ranges that it has noted as copied.")
                .notUndone("The nodes and their notes are deleted in a rollback.");
    }

    /**
     * Returns a step that removes any nodes that an earlier attempt left in the ring under the new datacenter's name.
     * Its undo removes this run's new nodes from the ring, because Kubernetes stops them without making them leave it.
     */
    private static StepDraft draftNoNodesCheck(String target) {
        return StepDraft.of(
                        ProvisionPhase.PHASE,
                        "no-" + target,
                        "Check that no node of " + target + " is in the ring",
                        new LeaveDatacenter(target),
                        SafetyPhase.CHECK_DURATION)
                .withReason(
                        "Nodes that an earlier attempt has left in the ring would own ranges without having any data.")
                .undoneBy(
                        new LeaveDatacenter(target),
                        "Nodes on Kubernetes are stopped without leaving the ring. They are removed from it here.");
    }

    /**
     * Returns a step that sets a keyspace's replication to the old datacenters only. The step matters only in a
     * rollback: k8ssandra-operator adds the new datacenter to the keyspace by itself, and the step's undo removes it
     * again.
     */
    private StepDraft draftReplicationHold(KeyspaceMigration keyspace) {
        SetReplication replicationStep = new SetReplication(keyspace.name(), keyspace.preparedReplication());
        return StepDraft.of(
                        ProvisionPhase.PHASE,
                        "hold-" + keyspace.name(),
                        "Keep " + keyspace.name() + " in the old datacenters only",
                        replicationStep,
                        rates.schemaChange())
                .withReason(
                        "The new operator adds its own datacenter to this keyspace. This step is where a rollback takes"
                                + " that back, after the nodes were removed from the ring.")
                .undoneBy(replicationStep, "Cassandra changes no replication while stopped nodes are in the ring.");
    }
}
