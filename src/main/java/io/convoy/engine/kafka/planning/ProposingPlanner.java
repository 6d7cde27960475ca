package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.review.Planner;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Plans a Kafka cluster whose inventory entry names no strategy, using the strategy that suits the cluster best.
 *
 * <p>A strategy is a migration method: adding new brokers to the cluster, or moving clients to a second cluster with or
 * without MirrorMaker.
 */
@Singleton
final class ProposingPlanner implements Planner {

    private final PlanningSnapshotReader snapshotReader;
    private final List<SnapshotPlanner> planners;

    ProposingPlanner(
            KafkaConnections connections,
            SharedClusterPlanner sharedClusterPlanner,
            ApplicationCatalog catalog,
            Clock clock) {
        this.snapshotReader = PlanningSnapshotReader.forTwoClusters(connections, clock);
        this.planners = List.of(
                sharedClusterPlanner,
                TwoClusterPlanner.forDrainOut(snapshotReader, catalog),
                TwoClusterPlanner.forMirrorMaker(snapshotReader, catalog));
    }

    @Override
    public String strategy() {
        return MigrationTarget.PROPOSED_KAFKA;
    }

    @Override
    public ChangePlan createPlan(String fleet, Cluster cluster) {
        KafkaPlanningSnapshot snapshot = snapshotReader.readSnapshot(cluster);
        StrategyChoice choice = snapshot.chooseStrategy();
        SnapshotPlanner planner = findPlanner(choice);
        return new StrategyAdvice(choice)
                .explainProposed(planner.planFromSnapshot(fleet, readAgainIfUnobserved(snapshot, planner)));
    }

    /**
     * Reads the current values of the facts that a plan records about its cluster, including the proposed strategy.
     * Comparing them with the recorded ones shows whether the plan is outdated.
     */
    @Override
    public List<Fact> readFacts(Cluster cluster) {
        KafkaPlanningSnapshot snapshot = snapshotReader.readSnapshot(cluster);
        StrategyChoice choice = snapshot.chooseStrategy();
        SnapshotPlanner planner = findPlanner(choice);
        return Stream.concat(
                        planner.extractFacts(readAgainIfUnobserved(snapshot, planner)).stream(),
                        Stream.of(new StrategyAdvice(choice).strategyFact()))
                .toList();
    }

    @Override
    public Optional<List<String>> describeClients(Cluster cluster) {
        return snapshotReader.describeClients(cluster);
    }

    /**
     * Returns the snapshot if the cluster could be read, and otherwise tries again with the planner's own reader. That
     * reader may succeed, because it also tries the new brokers' addresses if they join the existing cluster.
     */
    private static KafkaPlanningSnapshot readAgainIfUnobserved(
            KafkaPlanningSnapshot snapshot, SnapshotPlanner planner) {
        return snapshot.view().isPresent() ? snapshot : planner.snapshotReader().readSnapshot(snapshot.cluster());
    }

    private SnapshotPlanner findPlanner(StrategyChoice choice) {
        return planners.stream()
                .filter(planner -> planner.strategy().equals(choice.proposedStrategy()))
                .findFirst()
                .orElseThrow();
    }
}
