package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.guard.BackgroundTask;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jboss.logging.Logger;

/**
 * Gives the idle groups of a drain-out the source's earliest offset in each partition that they have read only in the destination.
 * Some clients commit nothing in an empty partition, so {@code auto.offset.reset} would make them skip the records that a late
 * writer or a rollback adds there.
 */
@Singleton
final class SourceOffsetTask implements BackgroundTask {

    private static final Logger LOG = Logger.getLogger(SourceOffsetTask.class);
    private static final NoteKey<NextCheck> KEY = new NoteKey<>("kafka/source-offset-check", NextCheck.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);

    private final KafkaConnections connections;

    record NextCheck(Instant dueAt) {}

    SourceOffsetTask(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public boolean continuesAtRest() {
        return true;
    }

    @Override
    public void advance(Position position, StepContext context) {
        TwoClusterRun.of(position.plan())
                .filter(run -> !run.isMirrored()
                        && position.plan().outline().hasBefore(StepTrait.Flag.ASKS_CLIENTS, position.step() + 1)
                        && !TwoClusterRun.hasLeft(run.source(), position, context.notes())
                        && context.notes()
                                .find(KEY)
                                .filter(next -> context.now().isBefore(next.dueAt()))
                                .isEmpty())
                .ifPresent(run -> {
                    context.notes().put(KEY, new NextCheck(context.now().plus(INTERVAL)));
                    commitMissingOffsets(run, position, context);
                });
    }

    private void commitMissingOffsets(TwoClusterRun run, Position position, StepContext context) {
        TopicAndGroupAdmin source = connections.getTopicAdminForSide(context, run.source());
        if (source.listConsumerGroups().stream().allMatch(GroupState::hasMembers)) {
            return;
        }

        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, run.destination());
        // No precondition checks the destination while the run rests.
        if (MirrorWatcher.listPlannedIds(position)
                .noneMatch(destination.readLiveBrokers().clusterId()::equals)) {
            return;
        }

        List<GroupState> movedGroups = destination.listConsumerGroups();
        ConsumptionSnapshot consumption = source.readConsumption();
        Map<String, Map<PartitionId, OffsetAndMetadata>> missing = new TreeMap<>();
        for (GroupState moved : movedGroups) {
            consumption
                    .findGroup(moved.name())
                    .filter(group -> !group.hasMembers())
                    .ifPresent(group -> missing.put(group.name(), selectMissingOffsets(group, moved, consumption)));
        }
        source.groupOffsetAdmin()
                .commit(missing)
                .forEach((group, reason) -> LOG.warnf(
                        "Cannot give group %s of cluster %s its missing offsets in %s: %s",
                        group, context.cluster().name(), run.source(), reason));
    }

    /** A group without any offset in a topic that has records may have read them before its offsets expired, so it gets none there. */
    private static Map<PartitionId, OffsetAndMetadata> selectMissingOffsets(
            GroupState group, GroupState moved, ConsumptionSnapshot source) {
        Set<String> topics = group.topics();
        Map<PartitionId, OffsetAndMetadata> offsets = new TreeMap<>();
        for (String topic : moved.topics()) {
            Map<PartitionId, LogSpan> logs = source.selectLogs(Set.of(topic));
            if (topics.contains(topic) || logs.values().stream().allMatch(LogSpan::isEmpty)) {
                logs.forEach((partition, log) -> offsets.put(partition, new OffsetAndMetadata(log.start())));
            }
        }
        offsets.keySet().retainAll(moved.committed().keySet());
        offsets.keySet().removeAll(group.committed().keySet());
        return offsets;
    }
}
