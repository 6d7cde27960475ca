package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.connection.MirrorRewinder;
import io.convoy.engine.kafka.connection.OwnedTopics;
import io.convoy.engine.kafka.connection.TopicDeleter;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Advances the {@link RepeatedCopies} by one poll, while MirrorMaker goes on copying the other topics.
 *
 * <ol>
 * <li>MirrorMaker leaves the topic out, and fences the tasks that copied it.
 * <li>The faulty copy is deleted, MirrorMaker's positions are rewound, and an empty copy is created. A worker that restarts meanwhile reads its
 *     own file and copies the topic again, so this repeats until one reading shows neither records nor positions.
 * <li>The topic's history begins anew, MirrorMaker includes it, and its clients wait until it has caught up.
 * </ol>
 */
public record CopyRepeater(KafkaConnections connections, MirrorRoute route, StepContext context) {

    /** Returns whether a copy is missing, which the caller must create like that of a new topic. */
    public boolean advance() {
        RepeatedCopies copies = RepeatedCopies.load(context.notes());
        MirrorRewinder rewinder = new MirrorRewinder(connections, MigrationNodes.of(context.cluster()));
        Map<String, RepeatedCopies.RepeatedCopy> excluded = rewinder.hasExcluded(copies.toExclusionFilter())
                ? copies.select(RepeatedCopies.Stage.REPLACING)
                : Map.of();
        MirrorReading reading =
                new MirrorReading(open(route.source()), open(route.destination()), route.source(), route.prefix());
        copies.select(RepeatedCopies.Stage.CATCHING_UP).keySet().stream()
                .filter(topic -> hasCaughtUp(topic, reading))
                .forEach(topic -> RepeatedCopies.enter(topic, RepeatedCopies.Stage.COMPLETE, context));

        Set<String> cleared = new TreeSet<>();
        excluded.forEach((topic, copy) -> {
            if (clear(topic, copy, reading)) {
                cleared.add(topic);
            }
        });
        if (!cleared.isEmpty() && rewinder.rewind(cleared)) {
            cleared.stream()
                    .filter(topic -> !isMissing(topic, reading)
                            && selectLogs(topic, reading.logs()).keySet().stream()
                                    .allMatch(partition ->
                                            reading.findCopiedOffset(partition).orElse(0L) == 0))
                    .forEach(topic -> {
                        RepeatedCopies.enter(topic, RepeatedCopies.Stage.CATCHING_UP, context);
                        MirrorHistory.beginAgain(topic, reading, context);
                    });
        }
        return cleared.stream().anyMatch(topic -> isMissing(topic, reading));
    }

    /** Returns whether the reading shows the faulty copy to be gone. If the source has lost the topic again, its copy is all that is left. */
    private boolean clear(String topic, RepeatedCopies.RepeatedCopy copy, MirrorReading reading) {
        if (!reading.copyId(topic).equals(copy.faultyCopyId())
                && selectLogs(topic, reading.logs()).keySet().stream()
                        .allMatch(partition -> reading.findCopyEnd(partition) == 0)) {
            return true;
        }
        TopicDeleter deleter = new TopicDeleter(connections, context.cluster(), route.destination());
        if (selectLogs(topic, reading.logs()).isEmpty()
                || !new UnusedCopyCheck(route, reading, context).deleteIfUnused(topic, copy.cause(), deleter)) {
            RepeatedCopies.enter(topic, RepeatedCopies.Stage.CANCELLED, context);
        } else if (ExistingTarget.of(context.cluster()).isPresent()) {
            // The next poll may align the topics twice, and must not create one before its name is stored.
            OwnedTopics owned = OwnedTopics.load(context.notes());
            owned.withPending(Stream.concat(owned.pending().stream(), Stream.of(route.prefix() + topic))
                            .toList())
                    .save(context.notes());
        }
        return false;
    }

    private static boolean isMissing(String topic, MirrorReading reading) {
        return reading.copyId(topic).equals(TopicLogs.NO_ID)
                && !selectLogs(topic, reading.logs()).isEmpty();
    }

    private boolean hasCaughtUp(String topic, MirrorReading reading) {
        return MirrorBacklog.findBacklog(
                        NotedEnds.observe(reading, route.source(), context).limit(selectLogs(topic, reading.logs())),
                        reading::findCopiedOffset,
                        reading.source())
                .isEmpty();
    }

    private static Map<PartitionId, LogSpan> selectLogs(String topic, Map<PartitionId, LogSpan> logs) {
        return new ConsumptionSnapshot(logs, List.of()).selectLogs(Set.of(topic));
    }

    private TopicLogs open(String datacenter) {
        return new LiveTopicLogs(connections.getTopicAdminForSide(context, datacenter));
    }
}
