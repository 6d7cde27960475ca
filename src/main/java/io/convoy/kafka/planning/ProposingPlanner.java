package io.convoy.kafka.planning;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import io.convoy.plan.review.Planner;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans a Kafka cluster whose inventory entry names no strategy, using the strategy that suits the cluster best. */
@Singleton
final class ProposingPlanner implements Planner {

    private final KafkaSurvey survey;
    private final List<SnapshotPlanner> planners;

    ProposingPlanner(KafkaConnections links, SharedClusterPlanner shared) {
        this.survey = KafkaSurvey.ofTwoClusters(links);
        this.planners = List.of(shared, TwoClusterPlanner.drainOut(survey), TwoClusterPlanner.mirrorMaker(survey));
    }

    @Override
    public String strategy() {
        return MigrationTarget.PROPOSED_KAFKA;
    }

    @Override
    public ChangePlan createPlan(String fleet, Cluster cluster) {
        KafkaSnapshot seen = survey.look(cluster);
        StrategyChoice choice = seen.choice();
        SnapshotPlanner planner = chosen(choice);
        return new StrategyAdvice(choice).proposed(planner.plan(fleet, known(seen, planner)));
    }

    @Override
    public List<Fact> readFacts(Cluster cluster) {
        KafkaSnapshot seen = survey.look(cluster);
        StrategyChoice choice = seen.choice();
        SnapshotPlanner planner = chosen(choice);
        return Stream.concat(planner.facts(known(seen, planner)).stream(), Stream.of(new StrategyAdvice(choice).fact()))
                .toList();
    }

    @Override
    public Optional<List<String>> describeClients(Cluster cluster) {
        return survey.describeClients(cluster);
    }

    /**
     * Reads an unreachable source again with the planner's own reader. The shared-cluster planner can still reach a
     * cluster of which only new brokers remain.
     */
    private static KafkaSnapshot known(KafkaSnapshot seen, SnapshotPlanner planner) {
        return seen.view().isPresent() ? seen : planner.survey().look(seen.cluster());
    }

    private SnapshotPlanner chosen(StrategyChoice choice) {
        return planners.stream()
                .filter(planner -> planner.strategy().equals(choice.proposed()))
                .findFirst()
                .orElseThrow();
    }
}
