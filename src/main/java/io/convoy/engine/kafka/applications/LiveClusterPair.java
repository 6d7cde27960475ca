package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.clients.ProducerReader;
import io.convoy.engine.kafka.clients.ProducerTrace;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.connection.LogReader;
import io.convoy.engine.kafka.connection.MirrorOffsets;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.offsets.ContentSampler;
import io.convoy.engine.kafka.offsets.GroupMove;
import io.convoy.engine.kafka.offsets.GroupOffsetMover;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.engine.kafka.services.ServiceCluster;
import io.convoy.engine.kafka.twoclusters.MirrorHistory;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.engine.kafka.twoclusters.WriteGrantReleaser;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Implements {@link ClusterPair} with running clusters. */
final class LiveClusterPair implements ClusterPair {

    private final KafkaConnections connections;
    private final MirrorMakerReconciler reconciler;
    private final StepContext context;
    private final Map<String, ConsumptionSnapshot> snapshots = new HashMap<>();
    private final Map<String, Map<String, String>> topicIds = new HashMap<>();
    private final Map<String, List<ProducerTrace>> producers = new HashMap<>();
    private final Map<String, MirrorOffsets> copiedOffsets = new HashMap<>();
    private final Map<String, Map<PartitionId, Long>> stableOffsets = new HashMap<>();

    LiveClusterPair(KafkaConnections connections, MirrorMakerReconciler reconciler, StepContext context) {
        this.connections = connections;
        this.reconciler = reconciler;
        this.context = context;
    }

    @Override
    public List<TopicDefinition> listTopics(String datacenter) {
        return admin(datacenter).useSnapshot().listTopics();
    }

    @Override
    public Map<String, String> readTopicIds(String datacenter) {
        return topicIds.computeIfAbsent(
                datacenter, side -> new LiveTopicLogs(admin(side).useSnapshot()).readTopicIds());
    }

    @Override
    public ConsumptionSnapshot readConsumption(String datacenter) {
        return snapshots.computeIfAbsent(
                datacenter, side -> admin(side).useSnapshot().readConsumption());
    }

    @Override
    public List<GroupState> readCurrentGroups(String datacenter) {
        return admin(datacenter).listConsumerGroups();
    }

    @Override
    public List<ProducerTrace> listProducers(String datacenter) {
        return producers.computeIfAbsent(
                datacenter,
                side -> ProducerReader.of(admin(side)).sampleProducers().traces());
    }

    @Override
    public ServiceCluster.Factory openServices() {
        return ServiceCluster.createFactory(connections);
    }

    /** A consumer would wait at an open transaction and delay the other applications, so that case is recognised first. */
    @Override
    public LogReader openLogs(String datacenter) {
        TopicLogs logs = new LiveTopicLogs(admin(datacenter).useSnapshot());
        return ranges -> {
            Map<PartitionId, LogSpan> stable = new HashMap<>(ranges);
            stable.entrySet()
                    .removeIf(range -> readStableOffsets(datacenter).getOrDefault(range.getKey(), 0L)
                            < range.getValue().end());
            return logs.selectWithoutRecords(stable);
        };
    }

    @Override
    public Map<PartitionId, Long> readStableOffsets(String datacenter) {
        return stableOffsets.computeIfAbsent(
                datacenter, side -> new LiveTopicLogs(admin(side).useSnapshot()).readStableOffsets());
    }

    @Override
    public Function<PartitionId, Optional<Long>> readCopiedOffsets(String source, String destination) {
        return copiedOffsets.computeIfAbsent(
                source, side -> admin(destination).mirrorReader(side).readOffsets())::findCopiedOffset;
    }

    @Override
    public Optional<String> keepMirrorRunning() {
        return reconciler.keepRunning(context);
    }

    @Override
    public void releaseWriteGrants() {
        new WriteGrantReleaser(connections).release(context);
    }

    @Override
    public Map<String, GroupMove> moveOffsets(MirrorRoute route, Set<String> groups, boolean isReturning) {
        GroupOffsetMover mover = new GroupOffsetMover(connections);
        try {
            if (context.direction() == Direction.BACK && hasOwnRecords(route)) {
                String detail =
                        "keeps its old offsets and repeats its work, because the rollback discards what clients have written to "
                                + route.destination();
                Map<String, GroupMove> moves = new HashMap<>(sameForAll(groups, GroupMove.Status.MOVED, detail));
                mover.fillSourceOffsets(route, groups, context)
                        .forEach((group, move) -> moves.put(
                                group,
                                move.status() == GroupMove.Status.MOVED
                                        ? new GroupMove(move.status(), detail + "; it " + move.detail(), 0)
                                        : move));
                return moves;
            }
            return isReturning
                    ? mover.moveToSource(
                            route,
                            groups,
                            MirrorHistory.listBrokenCopies(new LiveTopicLogs(admin(route.source())), context.notes()),
                            context)
                    : mover.moveToDestination(route, groups, context);
        } catch (UnreachableKafkaException e) {
            // A failed read of one application's partitions must not fail the poll of the others.
            return sameForAll(groups, GroupMove.Status.PENDING, "cannot be translated: " + e.getMessage());
        }
    }

    private boolean hasOwnRecords(MirrorRoute route) {
        return !new ContentSampler(
                        route, new LiveTopicLogs(admin(route.source())), new LiveTopicLogs(admin(route.destination())))
                .listTopicsWithOwnRecords(context.notes())
                .isEmpty();
    }

    private static Map<String, GroupMove> sameForAll(Set<String> groups, GroupMove.Status status, String detail) {
        return groups.stream().collect(Collectors.toMap(group -> group, group -> new GroupMove(status, detail, 0)));
    }

    private TopicAndGroupAdmin admin(String datacenter) {
        return connections.getTopicAdminForSide(context, datacenter);
    }
}
