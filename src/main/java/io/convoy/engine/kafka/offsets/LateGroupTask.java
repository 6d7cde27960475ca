package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.TranslateGroups;
import jakarta.inject.Singleton;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Moves the groups that read in the source after all groups were moved, such as a nightly job. It leaves out topics that
 * clients write to in the destination, and ends at the point of no return: a higher offset could skip their records.
 */
@Singleton
public final class LateGroupTask implements BackgroundTask {

    private final KafkaConnections connections;

    public LateGroupTask(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public void advance(Position position, StepContext context) {
        TranslateGroups step = position.completedSteps(TranslateGroups.class)
                .filter(TranslateGroups::movesAllGroups)
                .findFirst()
                .orElseThrow();
        MirrorRoute route = new MirrorRoute(step.source(), step.destination(), step.prefix());
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, route.destination());
        Set<String> written = new LiveTopicLogs(destination)
                .listTopicsWithOtherProducers(destination.readLogSpans().keySet(), route.source());
        Set<String> groups = connections.getTopicAdminForSide(context, route.source()).listConsumerGroups().stream()
                .filter(group ->
                        group.topics().stream().map(route.prefix()::concat).noneMatch(written::contains))
                .map(GroupState::name)
                .collect(Collectors.toCollection(HashSet::new));
        // A group that reached the destination in another way, as with an earlier release, must not be rewound.
        destination.listConsumerGroups().stream()
                .map(GroupState::name)
                .filter(group -> MovedGroup.find(context.notes(), group).isEmpty())
                .forEach(groups::remove);
        GroupTransfer.toDestination(connections, route, context).move(groups);
    }
}
