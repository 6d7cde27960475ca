package io.convoy.kafka.twoclusters;

import io.convoy.base.Plurals;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.client.DestinationInUse;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.MirrorOffsets;
import io.convoy.kafka.client.TopicAndGroupAdmin;
import io.convoy.kafka.model.LogSpan;
import io.convoy.kafka.model.PartitionId;
import io.convoy.plan.model.TwoClusterStep.MirrorTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * Waits until MirrorMaker has copied every partition of the source Kafka cluster to within {@code step.behind()}
 * offsets of its end, and restarts failed MirrorMaker workers meanwhile.
 *
 * <p>The handler also records in the run's notes, which persist between steps, that the destination may now hold data,
 * so that a rollback does not delete it unchecked.
 */
@Singleton
class MirrorTopicsHandler implements StatelessHandler<MirrorTopics> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KafkaConnections connections;
    private final MirrorMakerReconciler reconciler;

    MirrorTopicsHandler(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this.connections = connections;
        this.reconciler = reconciler;
    }

    @Override
    public Class<MirrorTopics> stepType() {
        return MirrorTopics.class;
    }

    @Override
    public Outcome advance(MirrorTopics step, StepContext context) {
        DestinationInUse.recordIn(context.notes());
        TopicAndGroupAdmin source = connections.getTopicAdminForSide(context.cluster(), step.source());
        Map<PartitionId, LogSpan> logs = source.readLogSpans();
        MirrorOffsets copiedOffsets = connections
                .getTopicAdminForSide(context.cluster(), step.destination())
                .mirrorReader(step.source())
                .readOffsets();
        Map<PartitionId, Long> backlog =
                MirrorBacklog.findBacklog(logs, copiedOffsets::findCopiedOffset, source, step.behind());
        boolean requiresFullCopy = step.behind() == 0;
        // If the step requires zero lag and has reached it, MirrorMaker has finished and its health no longer matters.
        // Otherwise, records may remain to be copied, so it must be healthy.
        Optional<MirrorMakerReconciler.MirrorProblem> problem = backlog.isEmpty() && requiresFullCopy
                ? Optional.empty()
                : reconciler.reconcile(context.cluster(), context.now());
        if (backlog.isEmpty() && problem.isEmpty()) {
            return Outcome.done("MirrorMaker has copied all " + logs.size() + " partitions of " + step.source()
                    + (requiresFullCopy
                            ? " to their ends"
                            : " except for " + step.behind() + " records of each at most"));
        }
        Progress progress = toProgress(logs, backlog);
        return problem.map(mirrorProblem ->
                        mirrorProblem.toOutcome(progress.appendDetail(mirrorProblem.detail()), POLL_INTERVAL))
                .orElseGet(() -> new Outcome.Waiting(progress, POLL_INTERVAL));
    }

    private static Progress toProgress(Map<PartitionId, LogSpan> logs, Map<PartitionId, Long> backlog) {
        Map<String, Long> backlogByTopic = new TreeMap<>();
        backlog.forEach((partition, lag) -> backlogByTopic.merge(partition.topic(), lag, Long::sum));
        List<Progress.Part> parts = new ArrayList<>();
        backlogByTopic.forEach((topic, lag) -> parts.add(
                new Progress.Part(topic, Plurals.format(lag, "record") + " to copy", OptionalDouble.empty())));
        long totalOffsets =
                logs.values().stream().mapToLong(log -> log.end() - log.start()).sum();
        long lag = backlog.values().stream().mapToLong(Long::longValue).sum();
        return Progress.of(
                lag + " of " + totalOffsets + " records of " + backlog.size() + " partitions are still to be copied",
                totalOffsets == 0 ? 0 : 1 - (double) lag / totalOffsets,
                parts);
    }
}
