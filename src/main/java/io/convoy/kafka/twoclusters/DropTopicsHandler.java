package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.client.ClusterEndpointAdmin;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.TopicShape;
import io.convoy.plan.model.TwoClusterStep.DropTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Deletes the source's topics from the second cluster. A deletion guard first proves that their records have been read. */
@Singleton
class DropTopicsHandler implements StatelessHandler<DropTopics> {

    private static final Duration SOON = Duration.ofSeconds(1);

    private final KafkaConnections links;

    DropTopicsHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<DropTopics> stepType() {
        return DropTopics.class;
    }

    @Override
    public Outcome advance(DropTopics step, StepContext context) {
        ClusterEndpointAdmin destination = links.side(context.cluster(), step.destination());
        Set<String> there =
                destination.topics().stream().map(TopicShape::name).collect(Collectors.toCollection(TreeSet::new));
        // Topics that exist only in the destination are deleted together with its brokers.
        Set<String> ours = links.side(context.cluster(), step.source()).topics().stream()
                .map(TopicShape::name)
                .collect(Collectors.toSet());
        there.retainAll(ours);
        if (there.isEmpty()) {
            return Outcome.done("None of the " + ours.size() + " topics is in " + step.destination());
        }
        destination.delete(there);
        return Outcome.waiting(Plurals.format(there.size(), "topic is", "topics are") + " being deleted", SOON);
    }
}
