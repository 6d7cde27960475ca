package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.migration.plan.review.Planner;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;

/**
 * Produces, as CDI beans, the planners for migrating Kafka clients to a separate new cluster. MirrorMaker copies the
 * records there; drain-out copies none, and consumers read the old cluster to its end.
 */
@Singleton
final class TwoClusterPlanners {

    private final PlanningSnapshotReader snapshotReader;
    private final ApplicationCatalog catalog;

    TwoClusterPlanners(KafkaConnections connections, ApplicationCatalog catalog, Clock clock) {
        this.catalog = catalog;
        this.snapshotReader = PlanningSnapshotReader.forTwoClusters(connections, clock);
    }

    @Produces
    @Singleton
    Planner drainOutPlanner() {
        return TwoClusterPlanner.forDrainOut(snapshotReader, catalog);
    }

    @Produces
    @Singleton
    Planner mirrorMakerPlanner() {
        return TwoClusterPlanner.forMirrorMaker(snapshotReader, catalog);
    }
}
