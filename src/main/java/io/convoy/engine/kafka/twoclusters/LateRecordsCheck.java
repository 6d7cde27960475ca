package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Keeps a drain-out from asking consumers to leave the source while a group has yet to read records that arrived after it was drained. */
@Singleton
final class LateRecordsCheck implements StepPrecondition {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KafkaConnections connections;

    LateRecordsCheck(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        return position.currentSteps(TwoClusterStep.LeaveGroups.class)
                .filter(step -> position.direction() == RunState.Direction.FORWARD
                        && position.completedSteps(TwoClusterStep.DrainTopics.class)
                                .findAny()
                                .isPresent())
                .findFirst()
                .flatMap(step -> checkGroups(step.datacenter(), context));
    }

    private Optional<Outcome> checkGroups(String source, StepContext context) {
        TopicAndGroupAdmin admin = connections.getTopicAdminForSide(context, source);
        List<GroupState> groups = admin.listConsumerGroups();
        return groups.stream().noneMatch(GroupState::hasMembers)
                ? Optional.empty()
                : GroupWaivers.raiseObjections(
                        context,
                        "Records have arrived in " + source
                                + " since it was drained. Move their producers, and let these groups go on reading there",
                        DrainStatus.of(admin, new ConsumptionSnapshot(admin.readLogSpans(), groups))
                                .describeLags(),
                        POLL_INTERVAL);
    }
}
