package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.TopicSelection;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitLastRecords;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Keeps stopped producers waiting until the last records of their topics have arrived. */
@Singleton
class AwaitLastRecordsHandler implements StepHandler<AwaitLastRecords, AwaitLastRecordsHandler.FirstEnds> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    /** After this time the operator is asked about what is outstanding, because clients are stopped meanwhile. */
    static final Duration EXPECTED_DELAY = Duration.ofMinutes(1);

    /** The end offset of each partition at the step's first poll. */
    record FirstEnds(Map<String, Long> ends) {
        static FirstEnds of(Map<PartitionId, LogSpan> logs) {
            return new FirstEnds(logs.entrySet().stream()
                    .collect(Collectors.toMap(log -> log.getKey().toString(), log -> log.getValue()
                            .end())));
        }

        Map<PartitionId, LogSpan> limit(Map<PartitionId, LogSpan> logs) {
            Map<PartitionId, LogSpan> limited = new HashMap<>(logs);
            limited.replaceAll((partition, log) -> log.limitTo(ends.getOrDefault(partition.toString(), 0L)));
            return limited;
        }
    }

    private final Function<StepContext, ClusterPair> clusterFactory;

    @Inject
    AwaitLastRecordsHandler(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this(context -> new LiveClusterPair(connections, reconciler, context));
    }

    AwaitLastRecordsHandler(Function<StepContext, ClusterPair> clusterFactory) {
        this.clusterFactory = clusterFactory;
    }

    @Override
    public Outcome advance(AwaitLastRecords step, StepContext context, StepMemory<FirstEnds> memory) {
        ClusterPair clusters = clusterFactory.apply(context);
        LastRecords records = new LastRecords(clusters, step.from(), step.to(), step.mirrored(), context);
        Set<String> topics = records.listTopics(step.topics());
        Map<PartitionId, LogSpan> firstLogs =
                limitToFirstEnds(clusters.readConsumption(step.from()).logs(), memory);
        List<StepObjection> outstanding = records.findOutstanding(topics, context.attemptStarted());
        if (outstanding.isEmpty() && step.topics() == TopicSelection.STREAMS) {
            // Convoy cannot see where the stopped consumers wrote their output, so it waits for every topic.
            outstanding = records.findUncopied(firstLogs);
        }
        if (outstanding.isEmpty()) {
            return Outcome.done(
                    records.describeArrival(topics).orElse("No topic that is not waived had to stop growing"));
        }
        return waitFor(outstanding, step, clusters, context);
    }

    static Outcome waitFor(
            List<StepObjection> outstanding, AwaitLastRecords step, ClusterPair clusters, StepContext context) {
        String summary = "Waiting for the last records: " + LastRecords.describe(outstanding)
                + (step.mirrored()
                        ? clusters.keepMirrorRunning()
                                .map(problem -> ". " + problem)
                                .orElse("")
                        : "");
        return context.now().isBefore(context.attemptStarted().plus(EXPECTED_DELAY))
                ? Outcome.waiting(summary, POLL_INTERVAL)
                : StepObjections.raise(KafkaCode.RECORDS_OUTSTANDING, context, summary, outstanding, POLL_INTERVAL)
                        .orElseThrow();
    }

    private static Map<PartitionId, LogSpan> limitToFirstEnds(
            Map<PartitionId, LogSpan> logs, StepMemory<FirstEnds> memory) {
        FirstEnds first = memory.get().orElseGet(() -> FirstEnds.of(logs));
        memory.set(first);
        return first.limit(logs);
    }
}
