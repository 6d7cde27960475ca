package io.convoy.kafka.planning;

import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import io.convoy.plan.review.Planner;
import java.util.List;
import java.util.Optional;

/** A planner that builds its plan from a {@link KafkaPlanningSnapshot}. */
interface SnapshotPlanner extends Planner {

    KafkaSurvey survey();

    /** Builds the strategy's own plan, without the findings that all strategies share. */
    ChangePlan draft(String fleet, KafkaSnapshot seen);

    default ChangePlan plan(String fleet, KafkaSnapshot seen) {
        return seen.withMissingRights(seen.withOtherGroups(draft(fleet, seen)));
    }

    List<Fact> facts(KafkaSnapshot seen);

    @Override
    default ChangePlan createPlan(String fleet, Cluster cluster) {
        KafkaSnapshot seen = survey().look(cluster);
        return seen.advised(plan(fleet, seen));
    }

    @Override
    default List<Fact> readFacts(Cluster cluster) {
        return facts(survey().glance(cluster));
    }

    @Override
    default Optional<List<String>> describeClients(Cluster cluster) {
        return survey().describeClients(cluster);
    }
}
