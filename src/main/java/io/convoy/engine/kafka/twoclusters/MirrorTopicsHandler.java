package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.DestinationInUse;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.CopyHistory;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;

/**
 * Waits until MirrorMaker has copied every partition of the source Kafka cluster to its end or, while producers
 * still write, to its {@link NotedEnds}, and restarts failed MirrorMaker workers meanwhile.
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
    public Outcome advance(MirrorTopics step, StepContext context) {
        DestinationInUse.recordIn(context.notes());
        MirrorReading reading = new MirrorReading(
                new LiveTopicLogs(connections.getTopicAdminForSide(context, step.source())),
                new LiveTopicLogs(connections.getTopicAdminForSide(context, step.destination())),
                step.source(),
                MirrorMakerReconciler.mirrorSettingsOf(context.cluster()).prefix());
        Map<PartitionId, LogSpan> logs = reading.logs();
        boolean requiresFullCopy = step.behind() == 0;
        Map<PartitionId, LogSpan> awaited = requiresFullCopy
                ? logs
                : NotedEnds.observe(reading, step.source(), context).limit(logs);
        Map<PartitionId, Long> backlog =
                MirrorBacklog.findBacklog(awaited, reading::findCopiedOffset, reading.source());
        // If the step requires zero lag and has reached it, MirrorMaker has finished and its health no longer matters.
        // Otherwise, records may remain to be copied, so it must be healthy.
        Optional<MirrorMakerReconciler.MirrorProblem> problem =
                backlog.isEmpty() && requiresFullCopy ? Optional.empty() : reconciler.reconcile(context);
        if (backlog.isEmpty() && problem.isEmpty()) {
            MirrorHistory history =
                    MirrorHistory.observe(reading, MirrorHistory.isInitialCopy(context.notes()), context);
            return new Outcome.Done(buildEvidence(step, logs.keySet(), history));
        }
        context.recordBacklog(
                backlog.values().stream().mapToLong(Long::longValue).sum(), CopyHistory.CopyUnit.RECORDS);
        Progress progress = toProgress(logs, backlog);
        return problem.map(mirrorProblem ->
                        mirrorProblem.toOutcome(progress.appendDetail(mirrorProblem.detail()), POLL_INTERVAL))
                .orElseGet(() -> new Outcome.Waiting(progress, POLL_INTERVAL));
    }

    private static List<String> buildEvidence(MirrorTopics step, Set<PartitionId> partitions, MirrorHistory history) {
        Map<String, String> incomplete = history.describeIncompleteCopies();
        long copiedCount = partitions.stream()
                .filter(partition -> !incomplete.containsKey(partition.topic()))
                .count();
        List<String> evidence = new ArrayList<>();
        incomplete.forEach((topic, reason) -> evidence.add("The copy of " + topic
                + (history.isBeingCompared(topic) ? " is not proven yet: " : " is incomplete: ") + reason));
        evidence.add("MirrorMaker has copied " + (incomplete.isEmpty() ? "all " : "the other ")
                + Plurals.format(copiedCount, "partition") + " of " + step.source()
                + (step.behind() == 0 ? " to their ends" : " up to the end offsets that were noted shortly before"));
        history.describeMissingIds().ifPresent(evidence::add);
        return evidence;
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
