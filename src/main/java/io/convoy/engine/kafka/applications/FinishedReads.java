package io.convoy.engine.kafka.applications;

import io.convoy.common.base.Digest;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.twoclusters.DrainStatus;
import io.convoy.engine.kafka.twoclusters.EndOffsets;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The run note with the topics that a group has read to their end in the destination of a drain-out. A rollback needs it,
 * because Kafka deletes the offsets of a group that has gone back while the others are still on their way.
 */
record FinishedReads(List<TopicEnd> ends) {

    private static final NoteKey<FinishedReads> KEY = new NoteKey<>("kafka/finished-reads", FinishedReads.class);

    record TopicEnd(String topic, String id, long sum) {}

    /** Also tells the guard of the destination's deletion which topics are drained. */
    static void record(ClusterPair clusters, String destination, StepContext context) {
        ConsumptionSnapshot snapshot = clusters.readConsumption(destination);
        DrainStatus drain = DrainStatus.of(clusters.openLogs(destination), snapshot);
        EndOffsets.forgetRecreatedTopics(destination, clusters.readTopicIds(destination), context.notes());
        EndOffsets.observe(destination, snapshot.logs(), drain.listDrainedTopics(), context);
        for (GroupState group : snapshot.groups()) {
            Set<String> topics = group.topics();
            drain.lagByGroup()
                    .getOrDefault(group.name(), Map.of())
                    .keySet()
                    .forEach(partition -> topics.remove(partition.topic()));
            if (!topics.isEmpty()) {
                context.notes()
                        .put(
                                KEY.child(Digest.of(group.name())),
                                new FinishedReads(readEnds(topics, clusters, destination)));
            }
        }
    }

    /** Lists the topics that the group has finished, and that have not changed since. */
    static Set<String> listTopics(GroupState group, ClusterPair clusters, String destination, RunNotes notes) {
        return notes.find(KEY.child(Digest.of(group.name()))).stream()
                .flatMap(finished ->
                        readEnds(group.topics(), clusters, destination).stream().filter(finished.ends()::contains))
                .map(TopicEnd::topic)
                .collect(Collectors.toSet());
    }

    private static List<TopicEnd> readEnds(Set<String> topics, ClusterPair clusters, String destination) {
        Map<String, String> ids = clusters.readTopicIds(destination);
        return new ConsumptionSnapshot(clusters.readConsumption(destination).selectLogs(topics), List.of())
                .endOffsetSums().entrySet().stream()
                        .map(end -> new TopicEnd(
                                end.getKey(), ids.getOrDefault(end.getKey(), TopicLogs.NO_ID), end.getValue()))
                        .toList();
    }
}
