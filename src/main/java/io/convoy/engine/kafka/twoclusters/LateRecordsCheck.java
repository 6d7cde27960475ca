package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Keeps a drain-out from asking consumers to leave the source while a group has yet to read records that arrived after it was drained, or while more may arrive. */
@Singleton
public final class LateRecordsCheck implements StepPrecondition {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KafkaConnections connections;

    LateRecordsCheck(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        String source =
                position.getCurrentStep(TwoClusterStep.LeaveGroups.class).datacenter();
        TopicAndGroupAdmin admin = connections.getTopicAdminForSide(context, source);
        List<GroupState> groups = admin.listConsumerGroups();
        if (groups.stream().noneMatch(GroupState::hasMembers)) {
            return Optional.empty();
        }
        ConsumptionSnapshot consumption = new ConsumptionSnapshot(admin.readLogSpans(), groups);
        String summary = "Records have arrived in " + source + " since it was drained. Move their producers, and let ";
        return StepObjections.raise(
                        KafkaCode.RECORDS_OUTSTANDING,
                        context,
                        summary + "the groups go on reading there",
                        listGrowingTopics(source, consumption, context),
                        POLL_INTERVAL)
                .or(() -> GroupWaivers.raiseObjections(
                        context,
                        summary + "these groups go on reading there",
                        DrainStatus.of(admin, consumption).describeLags(),
                        POLL_INTERVAL));
    }

    private static List<StepObjection> listGrowingTopics(
            String source, ConsumptionSnapshot consumption, StepContext context) {
        Map<String, Long> ends = consumption.endOffsetSums();
        return EndOffsets.observe(source, consumption.logs(), Set.of(), context)
                .listChangedWithin(ClientQuietTime.of(context.cluster()), context.now())
                .stream()
                .filter(topic -> ends.getOrDefault(topic, 0L) > 0
                        && consumption.groups().stream()
                                .anyMatch(group -> group.topics().contains(topic)))
                .map(topic -> StepObjection.waivable("order", topic, "has got records within target.clientsQuiet"))
                .toList();
    }
}
