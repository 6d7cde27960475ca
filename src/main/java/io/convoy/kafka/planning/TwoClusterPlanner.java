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
record TwoClusterPlanner(
        PlanningSnapshotReader snapshotReader,
        String strategy,
        BiFunction<String, TwoClusterMigration, ChangePlan> planBuilder)
        implements SnapshotPlanner {

    static TwoClusterPlanner forDrainOut(PlanningSnapshotReader snapshotReader) {
        return new TwoClusterPlanner(snapshotReader, DrainOutPlanBuilder.STRATEGY, DrainOutPlanBuilder::build);
    }

    static TwoClusterPlanner forMirrorMaker(PlanningSnapshotReader snapshotReader) {
        return new TwoClusterPlanner(snapshotReader, MirrorMakerPlanBuilder.STRATEGY, MirrorMakerPlanBuilder::build);
    }

    @Override
    public ChangePlan draftPlan(String fleet, KafkaPlanningSnapshot snapshot) {
        return planBuilder.apply(fleet, snapshot.migration());
    }

    @Override
    public List<Fact> extractFacts(KafkaPlanningSnapshot snapshot) {
        return KafkaFacts.of(snapshot.migration());
    }
}
