package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.connection.TopicDeleter;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.DropTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Deletes from the destination cluster the topics that also exist in the source, as part of a rollback. A separate
 * check, which runs before this handler, verifies that consumers have read all their records in the destination.
 */
@Singleton
class DropTopicsHandler implements StatelessHandler<DropTopics> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private final KafkaConnections connections;

    DropTopicsHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(DropTopics step, StepContext context) {
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, step.destination());
        Set<String> topicsToDelete = destination.listTopics().stream()
                .map(TopicDefinition::name)
                .collect(Collectors.toCollection(TreeSet::new));
        // Delete only the topics that also exist in the source. Any other topic disappears when the destination's
        // brokers are deleted.
        Set<String> sourceTopics = connections.getTopicAdminForSide(context, step.source()).listTopics().stream()
                .map(TopicDefinition::name)
                .collect(Collectors.toSet());
        topicsToDelete.retainAll(sourceTopics);
        if (topicsToDelete.isEmpty()) {
            return Outcome.done("None of the " + sourceTopics.size() + " topics is in " + step.destination());
        }
        new TopicDeleter(connections, context.cluster(), step.destination())
                .deleteByName(topicsToDelete, context.proof());
        return Outcome.waiting(
                Plurals.format(topicsToDelete.size(), "topic is", "topics are") + " being deleted", POLL_INTERVAL);
    }
}
