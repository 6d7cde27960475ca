package io.convoy.engine.cassandra.probe;

import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.planning.PlanFacts;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.StepRole;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Computes the replication settings that each keyspace may have after the steps that a run has executed so far, and
 * reports deviations.
 *
 * <p>A keyspace may have the replication that it had at planning time, as changed by the completed steps. The result of
 * the step in progress is also allowed, and during a rollback so is the result of the last undo step. New system
 * keyspaces are allowed, because some Cassandra versions add them. Any other new keyspace is allowed once it has
 * replicas in the new datacenters too.
 *
 * <p>The {@code Position} says which steps of the plan are completed, in progress or undone, and the plan's
 * <em>facts</em> are what was read from the cluster at planning time. The step {@code ApplyCluster} creates the new
 * K8ssandraCluster resource, and {@code DeleteCluster} deletes it.
 */
public final class ExpectedKeyspaces {

    public static final String GONE = "gone";

    private final Map<String, Set<String>> allowedReplications = new TreeMap<>();

    /** The new datacenter that replaces or joins each old one. */
    private final Map<String, String> targetsBySource = new TreeMap<>();

    private final boolean haveClientsMoved;

    /**
     * Computes the allowed replications.
     *
     * @param withdrawals for each keyspace that a rebuild is about to copy again, the datacenter that may lack its replicas
     */
    public ExpectedKeyspaces(Position position, Map<String, String> withdrawals) {
        position.plan().steps().stream()
                .map(PlannedStep::apply)
                .filter(VerifyDatacenter.class::isInstance)
                .map(VerifyDatacenter.class::cast)
                .forEach(comparison -> targetsBySource.put(comparison.source(), comparison.datacenter()));
        haveClientsMoved = position.plan().steps().subList(0, position.step()).stream()
                .flatMap(step -> ClientGate.ofStep(step).stream())
                .anyMatch(gate -> gate.action() != ClientGate.Action.STOP);
        PlanFacts.extractReplications(position.plan().facts()).forEach(this::allowOnly);
        applyCompletedSteps(position);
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

    /** Applies the completed steps, except those after which an amendment has read the keyspace again. */
    private void applyCompletedSteps(Position position) {
        boolean isRollback = position.direction() == RunState.Direction.BACK;
        Map<String, String> superseded =
                new TreeMap<>(PlanFacts.extractSupersededSteps(position.plan().facts()));
        for (PlannedStep planned : position.plan().steps().subList(0, position.step())) {
            if (!(planned.apply() instanceof SetReplication step)) {
                continue;
            }
            if (superseded.containsKey(step.keyspace())) {
                superseded.remove(step.keyspace(), planned.id().value());
            } else if (!isRollback || !StepRole.IN_AMENDMENT.matches(planned)) {
                allowOnly(step.keyspace(), describeReplication(step));
            }
        }
        // A rollback may have begun before or after an amendment's step, and undoes it only at an earlier one.
        for (PlannedStep planned : position.plan().steps()) {
            if (isRollback
                    && StepRole.IN_AMENDMENT.matches(planned)
                    && planned.apply() instanceof SetReplication step) {
                allowAlso(step.keyspace(), describeReplication(step));
            }
        }
    }

    /** Returns the replication that the completed steps have left, or empty for a keyspace that the plan does not have. */
    public Optional<Replication> findReplication(String keyspace) {
        return allowedReplications.getOrDefault(keyspace, Set.of()).stream()
                .findFirst()
                .filter(text -> !text.equals(GONE))
                .map(Replication::parse);
    }

    /** Lists the keyspaces that are new, dropped or replicated differently, sorted by name. */
    public List<String> listChanged(Map<String, Replication> actual) {
        return Stream.concat(
                        allowedReplications.keySet().stream(),
                        actual.keySet().stream().filter(name -> !Keyspace.isSystem(name)))
                .distinct()
                .sorted()
                .filter(name -> !allowedReplications
                        .getOrDefault(name, Set.of())
                        .contains(Objects.toString(actual.get(name), GONE)))
                .toList();
    }

    public List<Difference> findDifferences(Map<String, Replication> actualReplications) {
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
            if (!allowedReplications.containsKey(name)
                    && !name.startsWith("system")
                    && !isReplicatedToTargets(replication)) {
                differences.add(new Difference(
                        "keyspace " + name,
                        "new, with " + replication,
                        "none of this name, so no step moves it. " + describeRemedy(name)));
            }
        });
        return differences;
    }

    /**
     * Returns whether a keyspace that the plan does not know has the replication that {@link #describeRemedy} asks
     * for. The client gates compare its rows. It may leave the old datacenters only after the clients have.
     */
    private boolean isReplicatedToTargets(Replication replication) {
        return targetsBySource.values().stream().anyMatch(target -> replication.replicasIn(target) > 0)
                && targetsBySource.entrySet().stream().allMatch(pair -> {
                    boolean isInSource = replication.replicasIn(pair.getKey()) > 0;
                    boolean isInTarget = replication.replicasIn(pair.getValue()) > 0;
                    return isInSource == isInTarget || (isInTarget && haveClientsMoved);
                });
    }

    private String describeRemedy(String keyspace) {
        String targets = String.join(" and ", targetsBySource.values());
        return "To move it without an amendment, retry; once the rebuild has ended, add " + targets
                + " to its NetworkTopologyStrategy replication and run 'nodetool repair --full " + keyspace
                + "' on every new node. Until that repair ends, reads from " + targets
                + " miss its rows without an error, so the cutover waits for it. Remove its old replicas only after the cutover";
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
