package io.convoy.engine.cassandra.guards;

import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Pure queries on the steps of a change plan. */
public final class PlanQueries {

    private PlanQueries() {}

    static <S extends Step> Stream<S> findSteps(ChangePlan plan, Class<S> stepType) {
        return findStepsFrom(plan, 0, stepType);
    }

    /** Returns the forward steps of a type, starting at a zero-based index in the plan. Undo steps are not included. */
    static <S extends Step> Stream<S> findStepsFrom(ChangePlan plan, int index, Class<S> stepType) {
        return plan.steps().stream()
                .skip(index)
                .map(PlannedStep::apply)
                .filter(stepType::isInstance)
                .map(stepType::cast);
    }

    /** Returns the highest replication factor that any step gives the keyspace in the datacenter. */
    static int maxReplicationFactor(ChangePlan plan, String keyspace, String datacenter) {
        return findSteps(plan, SetReplication.class)
                .filter(change -> change.keyspace().equals(keyspace))
                .mapToInt(change -> change.replication().replicasIn(datacenter))
                .max()
                .orElse(0);
    }

    static List<String> listNewDatacenters(ChangePlan plan) {
        return findSteps(plan, JoinDatacenter.class)
                .map(JoinDatacenter::datacenter)
                .distinct()
                .toList();
    }

    /** Returns the old datacenters whose nodes the plan decommissions, or deletes from Kubernetes. */
    static List<String> listRetiredDatacenters(ChangePlan plan) {
        // An amendment removes the decommission of a node that has left by other means.
        return Stream.concat(
                        findSteps(plan, DecommissionNode.class).map(DecommissionNode::datacenter),
                        findSteps(plan, RetireCluster.class).flatMap(retire -> retire.nodes().keySet().stream()))
                .distinct()
                .toList();
    }

    /** Returns empty for a plan of 0.4.0 or older. */
    public static Optional<Duration> findPassBudget(ChangePlan plan) {
        return findSteps(plan, VerifyDatacenter.class)
                .flatMap(step -> step.passBudget().stream())
                .findFirst();
    }

    static Optional<Long> findThrottle(ChangePlan plan) {
        return findSteps(plan, RebuildDatacenter.class)
                .flatMap(step -> step.bytesPerSecond().stream())
                .findFirst();
    }
}
