package io.convoy.engine.kafka.partitions;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import jakarta.inject.Singleton;
import org.jboss.logging.Logger;

/** Samples the {@link LagBaseline} during the steps before partitions move. */
@Singleton
public final class LagBaselineWatcher implements RunWatcher {

    private static final Logger LOG = Logger.getLogger(LagBaselineWatcher.class);

    private final KafkaConnections connections;

    LagBaselineWatcher(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public void read(Position position, StepContext context) {
        try {
            long count = connections.getCluster(context.cluster()).countLaggingPartitions();
            LagBaseline.load(context.notes()).addSample(count, context.now()).saveTo(context.notes());
        } catch (UnreachableKafkaException e) {
            LOG.debugf(
                    "The replica lag of %s was not sampled: %s",
                    context.cluster().name(), e.getMessage());
        }
    }
}
