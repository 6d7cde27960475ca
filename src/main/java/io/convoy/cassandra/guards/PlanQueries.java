package io.convoy.cassandra.guards;

import io.convoy.plan.model.CassandraStep.DecommissionNode;
import io.convoy.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import java.util.List;
import java.util.stream.Stream;

/** Pure queries on the steps of a change plan. */
final class PlanQueries {

    private PlanQueries() {}

    static <S extends Step> Stream<S> find(ChangePlan plan, Class<S> kind) {
        return findFrom(plan, 0, kind);
    }

    static <S extends Step> Stream<S> findFrom(ChangePlan plan, int index, Class<S> kind) {
        return plan.steps().stream()
                .skip(index)
                .map(PlannedStep::apply)
                .filter(kind::isInstance)
                .map(kind::cast);
    }

    /** Returns the highest replication factor that any step gives the keyspace in the datacenter. */
    static int countMostReplicas(ChangePlan plan, String keyspace, String datacenter) {
        return find(plan, SetReplication.class)
                .filter(change -> change.keyspace().equals(keyspace))
                .mapToInt(change -> change.replication().replicasIn(datacenter))
                .max()
                .orElse(0);
    }

    static List<String> listNewDatacenters(ChangePlan plan) {
        return find(plan, JoinDatacenter.class)
                .map(JoinDatacenter::datacenter)
                .distinct()
                .toList();
    }

    static List<String> listRetiredDatacenters(ChangePlan plan) {
        return find(plan, DecommissionNode.class)
                .map(DecommissionNode::datacenter)
                .distinct()
                .toList();
    }
}
