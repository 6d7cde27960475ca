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
 * The replication settings that each keyspace may have at one position in a plan.
 *
 * <p>A keyspace may have the replication that the plan found, as changed by the completed steps. The result of the step
 * in progress is also allowed, and during a rollback so is the result of the last undo step. New system keyspaces are
 * allowed, because some Cassandra versions add them.
 */
final class ExpectedKeyspaces {

    private static final String GONE = "gone";

    private final Map<String, Set<String>> allowed = new TreeMap<>();

    ExpectedKeyspaces(Position at) {
        PlanFacts.replications(at.plan().facts()).forEach(this::only);
        at.completedSteps(SetReplication.class).forEach(set -> only(set.keyspace(), words(set)));
        Map<String, String> takenBack = new TreeMap<>();
        at.undoneSteps(SetReplication.class).forEach(set -> takenBack.put(set.keyspace(), words(set)));
        takenBack.forEach(this::also);
        at.currentSteps(SetReplication.class).forEach(set -> also(set.keyspace(), words(set)));
        if (at.startedSteps(ApplyCluster.class).findAny().isPresent()
                || at.undoneSteps(DeleteCluster.class).findAny().isPresent()) {
            expectItsOperator(at.plan());
        }
    }

    /**
     * Allows the changes that k8ssandra-operator makes. It sets the same replication as the plan on some keyspaces, but
     * earlier and one datacenter at a time.
     */
    private void expectItsOperator(ChangePlan plan) {
        List<String> coming = plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(JoinDatacenter.class::isInstance)
                .map(join -> ((JoinDatacenter) join).datacenter())
                .toList();
        plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(SetReplication.class::isInstance)
                .map(SetReplication.class::cast)
                .filter(set -> Keyspace.isKeptByOperators(set.keyspace()))
                .forEach(set ->
                        stages(set.replication(), coming).forEach(stage -> also(set.keyspace(), stage.toString())));
    }

    /**
     * Returns the replication with any subset of the new datacenters missing, because k8ssandra-operator chooses their
     * order.
     */
    private static Set<Replication> stages(Replication whole, List<String> coming) {
        Set<Replication> stages = new LinkedHashSet<>(Set.of(whole));
        if (!coming.containsAll(whole.factors().keySet())) {
            coming.forEach(datacenter -> List.copyOf(stages).forEach(stage -> stages.add(stage.withoutDatacenter(datacenter))));
        }
        return stages;
    }

    List<Difference> differences(Map<String, Replication> found) {
        List<Difference> differences = new ArrayList<>();
        allowed.forEach((name, expected) -> {
            String now = Optional.ofNullable(found.get(name))
                    .map(Replication::toString)
                    .orElse(GONE);
            if (!expected.contains(now)) {
                differences.add(new Difference("keyspace " + name, now, String.join(" or ", expected)));
            }
        });
        new TreeMap<>(found).forEach((name, replication) -> {
            if (!allowed.containsKey(name) && !name.startsWith("system")) {
                differences.add(new Difference(
                        "keyspace " + name, "new, with " + replication, "none of this name, so no step moves it"));
            }
        });
        return differences;
    }

    private void only(String keyspace, String replication) {
        allowed.put(keyspace, new LinkedHashSet<>(Set.of(replication)));
    }

    private void also(String keyspace, String replication) {
        allowed.computeIfAbsent(keyspace, ignored -> new LinkedHashSet<>()).add(replication);
    }

    private static String words(SetReplication set) {
        return set.replication().toString();
    }
}
