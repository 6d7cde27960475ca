package io.convoy.engine.kafka.services;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.MirrorOffsets;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.twoclusters.MirrorBacklog;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.StepContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks whether MirrorMaker has copied everything that the source held at one moment, while producers continue to
 * write.
 */
interface MirrorCatchUp {

    /** The end offset of each source partition at the time of {@link MirrorCatchUp#markEnds}. */
    record Mark(Map<String, Long> ends) {}

    Mark markEnds(Cluster cluster, String source);

    /**
     * Describes what remains to be copied up to the mark; empty if nothing does. While there is a backlog, this also
     * restarts MirrorMaker if it has died.
     */
    Optional<String> describeBacklog(Mark mark, String source, String destination, StepContext context);

    /** The implementation that queries real Kafka clusters. */
    record Live(KafkaConnections connections, MirrorMakerReconciler reconciler) implements MirrorCatchUp {

        @Override
        public Mark markEnds(Cluster cluster, String source) {
            Map<String, Long> ends = new TreeMap<>();
            connections
                    .getTopicAdminForSide(cluster, source)
                    .readLogSpans()
                    .forEach((partition, log) -> ends.put(partition.toString(), log.end()));
            return new Mark(ends);
        }

        @Override
        public Optional<String> describeBacklog(Mark mark, String source, String destination, StepContext context) {
            TopicAndGroupAdmin sourceAdmin = connections.getTopicAdminForSide(context, source);
            Map<PartitionId, LogSpan> logs = new HashMap<>(sourceAdmin.readLogSpans());
            logs.replaceAll((partition, log) -> log.limitTo(mark.ends().getOrDefault(partition.toString(), 0L)));
            MirrorOffsets copied = connections
                    .getTopicAdminForSide(context, destination)
                    .mirrorReader(source)
                    .readOffsets();
            Set<PartitionId> behind = MirrorBacklog.findBacklog(logs, copied::findCopiedOffset, sourceAdmin)
                    .keySet();
            return behind.isEmpty()
                    ? Optional.empty()
                    : Optional.of("MirrorMaker is behind in " + MigrationBlocker.abbreviateList(List.copyOf(behind))
                            + reconciler
                                    .keepRunning(context)
                                    .map(problem -> ". " + problem)
                                    .orElse(""));
        }
    }
}
