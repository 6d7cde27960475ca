package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.migration.execution.guard.ClusterIdentity;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.stream.Stream;

/** Compares the destination's id with the plan. Another cluster must not be changed, and would look like a damaged copy. */
@Singleton
public final class DestinationIdentity implements ClusterIdentity {

    private final ClusterContents.Factory clusters;

    @Inject
    DestinationIdentity(KafkaConnections connections) {
        this(LiveClusterContents.createFactory(connections));
    }

    DestinationIdentity(ClusterContents.Factory clusters) {
        this.clusters = clusters;
    }

    @Override
    public boolean isAsPlanned(Position position, StepContext context) {
        TwoClusterRun run = TwoClusterRun.of(position.plan()).orElseThrow();
        String clusterId =
                clusters.openSide(context, run.destination()).readBrokers().clusterId();
        return Stream.concat(
                        position.startedSteps(FoundCluster.class).map(FoundCluster::clusterId),
                        position.startedSteps(CheckExistingCluster.class).map(CheckExistingCluster::clusterId))
                .anyMatch(clusterId::equals);
    }
}
