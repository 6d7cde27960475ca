package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.partitions.AssignmentDecisions;
import io.convoy.engine.kafka.sharedcluster.KafkaFacts;
import io.convoy.engine.kafka.sharedcluster.SharedClusterFollowUp;
import io.convoy.engine.kafka.sharedcluster.SharedClusterMigration;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.migration.execution.store.AbandonedMoves;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jboss.logging.Logger;

/** Plans a migration in which new brokers join the existing Kafka cluster and take over its partitions. */
@Singleton
final class SharedClusterPlanner implements SnapshotPlanner {

    private static final Logger LOG = Logger.getLogger(SharedClusterPlanner.class);

    private final KafkaConnections connections;
    private final PlanningSnapshotReader snapshotReader;
    private final AbandonedMoves abandonedMoves;
    private final AssignmentDecisions decisions;
    private final Clock clock;

    SharedClusterPlanner(
            KafkaConnections connections, AbandonedMoves abandonedMoves, AssignmentDecisions decisions, Clock clock) {
        this.abandonedMoves = abandonedMoves;
        this.decisions = decisions;
        this.connections = connections;
        this.snapshotReader = PlanningSnapshotReader.forSharedCluster(connections);
        this.clock = clock;
    }

    @Override
    public String strategy() {
        return SharedClusterPlanBuilder.STRATEGY;
    }

    @Override
    public PlanningSnapshotReader snapshotReader() {
        return snapshotReader;
    }

    @Override
    public ChangePlan draftPlan(String fleet, KafkaPlanningSnapshot snapshot) {
        SharedClusterMigration migration =
                toMigration(snapshot, observed -> observed.withDetails(connections, clock.instant()));
        var abandoned = abandonedMoves.find(migration.nodes().cluster().name());
        if (abandoned.isEmpty()) {
            return SharedClusterPlanBuilder.build(fleet, migration);
        }
        return migration.observed().isPresent()
                ? new SharedClusterFollowUp(migration, abandoned.get(), decisions).buildPlan(fleet)
                : SharedClusterPlanBuilder.build(fleet, migration)
                        .withFindings(SharedClusterFollowUp.explainUnreadableCluster(abandoned.get()));
    }

    /**
     * Returns the values that the plan records about its cluster, such as the cluster id and the brokers. They are
     * compared later to detect an outdated plan.
     */
    @Override
    public List<Fact> extractFacts(KafkaPlanningSnapshot snapshot) {
        SharedClusterMigration migration = toMigration(snapshot, UnaryOperator.identity());
        return migration
                .observed()
                .flatMap(view -> abandonedMoves.find(migration.nodes().cluster().name()))
                .map(move -> new SharedClusterFollowUp(migration, move, decisions).collectFacts())
                .orElseGet(() -> KafkaFacts.of(migration));
    }

    /**
     * Builds the description of the migration from the snapshot, or from the inventory alone if the cluster is
     * unreachable.
     *
     * @param readDetails reads further cluster state that is not in the snapshot and is needed to build the plan's
     *     steps
     */
    private static SharedClusterMigration toMigration(
            KafkaPlanningSnapshot snapshot, UnaryOperator<SharedClusterMigration> readDetails) {
        if (snapshot.view().isEmpty()) {
            return SharedClusterMigration.fromInventory(
                    snapshot.cluster(), snapshot.migration().accessFailure());
        }
        try {
            return readDetails.apply(SharedClusterMigration.fromSnapshot(
                    snapshot.migration().nodes(), snapshot.view().get(), snapshot.quorum()));
        } catch (UnreachableKafkaException e) {
            LOG.infof(
                    "Convoy cannot observe cluster %s and plans it from the inventory alone: %s",
                    snapshot.cluster().name(), e.getMessage());
            return SharedClusterMigration.fromInventory(snapshot.cluster(), e.describeFailure());
        }
    }
}
