package io.convoy.cassandra.planning;

import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.preflight.ClusterMigration;
import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.KeyspaceMove;
import io.convoy.cassandra.preflight.OperatorReplication;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.cassandra.preflight.WorkRates;
import io.convoy.plan.model.CassandraStep.ForgetRebuild;
import io.convoy.plan.model.CassandraStep.LeaveDatacenter;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.PlatformPhases;
import io.convoy.plan.model.PlatformPhases.DatacenterRebuildInput;
import io.convoy.plan.model.StepDraft;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Supplies the steps for nodes that a platform such as Kubernetes starts and stops. The platform stops nodes without
 * decommissioning them, so a rollback removes them from the ring afterwards.
 */
final class PlatformNodes implements NodeSteps {

    private final ClusterMigration all;
    private final DatacenterMigration move;
    private final WorkRates pace;
    private final PlatformPhases platform;

    PlatformNodes(ClusterMigration all, PlanningPolicy policy, PlatformPhases platform) {
        this.all = all;
        this.move = all.first();
        this.pace = policy.pace();
        this.platform = platform;
    }

    /**
     * Returns the platform's findings, and a blocker for each datacenter in the ring that the platform does not know.
     */
    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(platform.findings());
        move.presentDatacenters().stream()
                .filter(datacenter -> move.observed().isPresent())
                .filter(datacenter -> !platform.datacenters().contains(datacenter))
                .map(datacenter -> new Finding(
                        Finding.Severity.BLOCKER,
                        "datacenter " + datacenter,
                        "It is in the ring, but the K8ssandraCluster does not know it. The new operator would take its"
                                + " replicas of system_auth away, and nobody could log in there.",
                        "Add it to spec.externalDatacenters of the old K8ssandraCluster, spelled exactly so, and plan"
                                + " again."))
                .forEach(findings::add);
        return findings;
    }

    @Override
    public List<StepDraft> prepare() {
        return platform.prepareSteps();
    }

    /** Returns the start steps for the first migration only, because all new datacenters start together. */
    @Override
    public List<StepDraft> start(DatacenterMigration each) {
        if (!isFirst(each)) {
            return List.of();
        }
        List<StepDraft> steps = new ArrayList<>();
        move.keyspaces().stream()
                .filter(keyspace -> OperatorReplication.decides(keyspace.name(), move))
                .filter(keyspace -> !keyspace.isSystemAuth())
                .map(this::held)
                .forEach(steps::add);
        move.newDatacenters().stream().map(PlatformNodes::nobodyYet).forEach(steps::add);
        steps.addAll(platform.startSteps());
        return steps;
    }

    private boolean isFirst(DatacenterMigration each) {
        return each.targetName().equals(move.targetName());
    }

    @Override
    public List<StepDraft> open(DatacenterMigration each) {
        return isFirst(each) ? List.of() : List.of(forget(each.targetName()));
    }

    @Override
    public List<StepDraft> detach() {
        return platform.detachSteps();
    }

    /** Returns the retirement steps for the last migration only, because all old datacenters are deleted together. */
    @Override
    public List<StepDraft> retire(DatacenterMigration each) {
        DatacenterMigration last = all.moves().get(all.moves().size() - 1);
        return each.targetName().equals(last.targetName()) ? platform.retireSteps() : List.of();
    }

    @Override
    public List<StepDraft> aftercare() {
        return platform.aftercareSteps();
    }

    @Override
    public Optional<List<StepDraft>> fill(DatacenterMigration each) {
        return platform.rebuildPlanner()
                .map(filler -> filler.planRebuild(new DatacenterRebuildInput(
                        each.targetName(), each.source(), sibling(each), replicas(each), pace.rebuild(each))));
    }

    /**
     * Returns the first new datacenter if it can be the source for this one. It must have every keyspace, because a
     * plain rebuild takes all keyspaces from one datacenter, including those of an earlier batch.
     */
    private Optional<String> sibling(DatacenterMigration each) {
        String first = move.targetName();
        boolean hasAll = keyspaces(each)
                .map(Keyspace::replication)
                .allMatch(replication -> replication.replicasIn(each.source()) == 0 || replication.replicasIn(first) > 0);
        return hasAll && !isFirst(each) ? Optional.of(first) : Optional.empty();
    }

    private static Map<String, Integer> replicas(DatacenterMigration each) {
        Map<String, Integer> replicas = new HashMap<>();
        keyspaces(each).forEach(keyspace -> replicas.put(keyspace.name(), 0));
        each.keyspaces()
                .forEach(keyspace ->
                        replicas.put(keyspace.name(), keyspace.spread().replicasIn(each.targetName())));
        replicas.keySet().removeIf(name -> OperatorReplication.decides(name, each));
        return replicas;
    }

    private static Stream<Keyspace> keyspaces(DatacenterMigration each) {
        return each.observed().stream().flatMap(ring -> ring.keyspaces().stream());
    }

    private StepDraft forget(String target) {
        return StepDraft.of(
                        "rebuild",
                        "forget-earlier-rebuild-" + target,
                        "Clear what the operator's own rebuild of " + target + " has noted",
                        new ForgetRebuild(target),
                        pace.schemaChange())
                .withReason(
                        "k8ssandra-operator fills every datacenter but the first of its cluster by a plain rebuild, from"
                                + " one that is empty itself. Cassandra would skip the ranges that it has noted as copied.")
                .notUndone("The nodes and their notes are deleted in a rollback.");
    }

    private static StepDraft nobodyYet(String target) {
        return StepDraft.of(
                        ProvisionPhase.PHASE,
                        "no-" + target,
                        "Check that no node of " + target + " is in the ring",
                        new LeaveDatacenter(target),
                        SafetyPhase.LOOK)
                .withReason("Nodes that an earlier attempt has left in the ring would own ranges without having any data.")
                .undoneBy(
                        new LeaveDatacenter(target),
                        "Nodes on Kubernetes are stopped without leaving the ring. They are removed from it here.");
    }

    private StepDraft held(KeyspaceMove keyspace) {
        SetReplication before = new SetReplication(keyspace.name(), keyspace.settled());
        return StepDraft.of(
                        ProvisionPhase.PHASE,
                        "hold-" + keyspace.name(),
                        "Keep " + keyspace.name() + " in the old datacenters only",
                        before,
                        pace.schemaChange())
                .withReason(
                        "The new operator adds its own datacenter to this keyspace. This step is where a rollback takes"
                                + " that back, after the nodes were removed from the ring.")
                .undoneBy(before, "Cassandra changes no replication while stopped nodes are in the ring.");
    }
}
