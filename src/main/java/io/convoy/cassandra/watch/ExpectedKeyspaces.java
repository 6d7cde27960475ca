package io.convoy.cassandra.watch;

import io.convoy.cassandra.model.Keyspace;
import io.convoy.cassandra.planning.PlanFacts;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.Position;
import io.convoy.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Replication;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Computes the replication settings that each keyspace may have after the steps that a run has executed so far, and
 * reports deviations.
 *
 * <p>A keyspace may have the replication that it had at planning time, as changed by the completed steps. The result of
 * the step in progress is also allowed, and during a rollback so is the result of the last undo step. New system
 * keyspaces are allowed, because some Cassandra versions add them.
 *
 * <p>The {@code Position} says which steps of the plan are completed, in progress or undone, and the plan's
 * <em>facts</em> are what was read from the cluster at planning time. The step {@code ApplyCluster} creates the new
 * K8ssandraCluster resource, and {@code DeleteCluster} deletes it.
 */
final class ExpectedKeyspaces {

    private static final String GONE = "gone";

    private final Map<String, Set<String>> allowedReplications = new TreeMap<>();

    ExpectedKeyspaces(Position position) {
        this(position, Map.of());
    }

    /**
     * Computes the allowed replications.
     *
     * @param withdrawals for each keyspace that a rebuild is about to copy again, the datacenter that may lack its replicas
     */
    ExpectedKeyspaces(Position position, Map<String, String> withdrawals) {
        PlanFacts.extractReplications(position.plan().facts()).forEach(this::allowOnly);
        position.completedSteps(SetReplication.class)
                .forEach(step -> allowOnly(step.keyspace(), describeReplication(step)));
        Map<String, String> undoneReplications = new TreeMap<>();
        position.undoneSteps(SetReplication.class)
                .forEach(step -> undoneReplications.put(step.keyspace(), describeReplication(step)));
        undoneReplications.forEach(this::allowAlso);
        position.currentSteps(SetReplication.class)
                .forEach(step -> allowAlso(step.keyspace(), describeReplication(step)));
        withdrawals.forEach((keyspace, datacenter) -> position.startedSteps(SetReplication.class)
                .filter(step ->
                        step.keyspace().equals(keyspace) && step.replication().replicasIn(datacenter) > 0)
                .forEach(step -> allowAlso(
                        keyspace,
                        step.replication().withoutDatacenter(datacenter).toString())));
        if (position.startedSteps(ApplyCluster.class).findAny().isPresent()
                || position.undoneSteps(DeleteCluster.class).findAny().isPresent()) {
            allowOperatorChanges(position.plan());
        }
    }

    /**
     * Marks the replication changes that k8ssandra-operator makes as expected. On the keyspaces that it manages, the
     * operator sets the same replication as the plan. It does so before the plan's step runs, and one datacenter at a
     * time.
     */
    private void allowOperatorChanges(ChangePlan plan) {
        List<String> newDatacenters = plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(JoinDatacenter.class::isInstance)
                .map(join -> ((JoinDatacenter) join).datacenter())
                .toList();
        plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(SetReplication.class::isInstance)
                .map(SetReplication.class::cast)
                .filter(step -> Keyspace.isManagedByK8ssandra(step.keyspace()))
                .forEach(step -> listIntermediateReplications(step.replication(), newDatacenters)
                        .forEach(stage -> allowAlso(step.keyspace(), stage.toString())));
    }

    /**
     * Returns the replication settings that a keyspace may pass through while k8ssandra-operator adds the new
     * datacenters one at a time. The operator chooses the order, so any subset of the new datacenters may still be
     * missing.
     */
    private static Set<Replication> listIntermediateReplications(
            Replication finalReplication, List<String> newDatacenters) {
        Set<Replication> stages = new LinkedHashSet<>(Set.of(finalReplication));
        if (!newDatacenters.containsAll(finalReplication.factors().keySet())) {
            newDatacenters.forEach(datacenter ->
                    List.copyOf(stages).forEach(stage -> stages.add(stage.withoutDatacenter(datacenter))));
        }
        return stages;
    }

    List<Difference> findDifferences(Map<String, Replication> actualReplications) {
        List<Difference> differences = new ArrayList<>();
        allowedReplications.forEach((name, expected) -> {
            String actual = Optional.ofNullable(actualReplications.get(name))
                    .map(Replication::toString)
                    .orElse(GONE);
            if (!expected.contains(actual)) {
                differences.add(new Difference("keyspace " + name, actual, String.join(" or ", expected)));
            }
        });
        new TreeMap<>(actualReplications).forEach((name, replication) -> {
            if (!allowedReplications.containsKey(name) && !name.startsWith("system")) {
                differences.add(new Difference(
                        "keyspace " + name, "new, with " + replication, "none of this name, so no step moves it"));
            }
        });
        return differences;
    }

    private void allowOnly(String keyspace, String replication) {
        allowedReplications.put(keyspace, new LinkedHashSet<>(Set.of(replication)));
    }

    private void allowAlso(String keyspace, String replication) {
        allowedReplications
                .computeIfAbsent(keyspace, ignored -> new LinkedHashSet<>())
                .add(replication);
    }

    private static String describeReplication(SetReplication step) {
        return step.replication().toString();
    }
}
