package io.convoy.kafka.planning;

import io.convoy.kafka.sharedcluster.KafkaFacts;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Plans a migration in which the clients of a Kafka cluster switch to a new, separate cluster.
 *
 * @param planBuilder builds the strategy's plan from the fleet name and the migration
 */
record TwoClusterPlanner(KafkaSurvey survey, String strategy, BiFunction<String, TwoClusterMigration, ChangePlan> plan)
        implements SnapshotPlanner {

    static TwoClusterPlanner drainOut(KafkaSurvey survey) {
        return new TwoClusterPlanner(survey, DrainOutPlan.STRATEGY, DrainOutPlan::of);
    }

    static TwoClusterPlanner mirrorMaker(KafkaSurvey survey) {
        return new TwoClusterPlanner(survey, MirrorMakerPlan.STRATEGY, MirrorMakerPlan::of);
    }

    @Override
    public ChangePlan draft(String fleet, KafkaSnapshot seen) {
        return plan.apply(fleet, seen.move());
    }

    @Override
    public List<Fact> facts(KafkaSnapshot seen) {
        return KafkaFacts.of(seen.move());
    }
}
