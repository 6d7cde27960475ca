package io.convoy.engine.kafka.existing;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.DropMirrorTopics;
import jakarta.inject.Singleton;

/** Deletes MirrorMaker's own topics from an existing destination after the move. */
@Singleton
public final class DropMirrorTopicsHandler implements StatelessHandler<DropMirrorTopics> {

    private final KafkaConnections connections;

    public DropMirrorTopicsHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(DropMirrorTopics step, StepContext context) {
        return ClearDestinationHandler.deleteOwnedTopics(
                        connections, context, step.datacenter(), InternalTopics::isMirrorTopic)
                .orElseGet(() -> Outcome.done("MirrorMaker's own topics are deleted from " + step.datacenter()));
    }
}
