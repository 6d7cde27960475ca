package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.ClusterName;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.MirrorFailure;
import io.convoy.engine.kafka.connection.MirrorOffsets;
import io.convoy.engine.kafka.connection.MirrorStateReader;
import io.convoy.engine.kafka.connection.RecordOutline;
import io.convoy.engine.kafka.connection.TenantAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.inventory.model.Cluster;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclOperation;

/** Finds the topics that a failed task concerns, which Kafka Connect's status omits, and whether a restart would fail in the same way. */
final class MirrorFailureAnalyzer {

    private final KafkaConnections connections;

    /** The source is searched once for each failure. */
    private final Map<ClusterName, Search> searches = new ConcurrentHashMap<>();

    /**
     * A failure with its circumstances.
     *
     * @param finding a sentence that names the topics
     * @param remedy what must happen first; empty if a restart may cure the failure
     */
    record Diagnosis(MirrorFailure failure, Optional<String> finding, Optional<String> remedy) {
        String describe() {
            return "MirrorMaker's " + failure.task() + " has failed: "
                    + failure.reason().replaceFirst("[.]$", "")
                    + finding.map(". "::concat).orElse("");
        }
    }

    private record Search(MirrorFailure failure, Optional<RecordOutline> refused) {}

    MirrorFailureAnalyzer(KafkaConnections connections) {
        this.connections = connections;
    }

    /** Returns empty if no task has failed. */
    Optional<Diagnosis> diagnose(Cluster cluster, Instant now) {
        MirrorSettings mirror = MirrorMakerReconciler.mirrorSettingsOf(cluster);
        TwoClusterMigration migration = mirror.migration();
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(cluster, migration.destination());
        MirrorStateReader state = destination.mirrorReader(migration.source());
        return state.findLatestFailure().map(failure -> {
            TopicAndGroupAdmin source = connections.getTopicAdminForSide(cluster, migration.source());
            Map<PartitionId, LogSpan> uncopied = readUncopied(source, state.readOffsets());
            List<String> topics = listTopics(uncopied);
            Optional<String> waiting = topics.isEmpty()
                    ? Optional.empty()
                    : Optional.of("Records wait in " + MigrationBlocker.abbreviateList(topics));
            return RecordRefusal.of(failure)
                    .filter(refusal -> !uncopied.isEmpty())
                    .flatMap(refusal -> {
                        Function<RecordOutline, Optional<String>> remedies =
                                readRemedies(refusal, destination, topics, mirror.prefix(), now);
                        return searchOnce(
                                        cluster.name(),
                                        failure,
                                        () -> source.findRecord(uncopied, record -> remedies.apply(record)
                                                .isPresent()))
                                .filter(record -> isAmong(record, uncopied))
                                .map(record -> new Diagnosis(
                                        failure,
                                        Optional.of(migration.destination() + " has refused offset " + record.offset()
                                                + " of " + record.partition()),
                                        remedies.apply(record)));
                    })
                    .orElseGet(() -> new Diagnosis(
                            failure, waiting, findMissingRight(failure, destination, topics, mirror.prefix())));
        });
    }

    private static Map<PartitionId, LogSpan> readUncopied(TopicAndGroupAdmin source, MirrorOffsets copied) {
        Map<PartitionId, LogSpan> logs = source.readLogSpans();
        Map<PartitionId, Long> backlog = MirrorBacklog.findBacklog(logs, copied::findCopiedOffset, source);
        logs.keySet().retainAll(backlog.keySet());
        logs.replaceAll((partition, log) -> new LogSpan(log.end() - backlog.getOrDefault(partition, 0L), log.end()));
        return logs;
    }

    private static List<String> listTopics(Map<PartitionId, LogSpan> ranges) {
        return ranges.keySet().stream()
                .map(PartitionId::topic)
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean isAmong(RecordOutline record, Map<PartitionId, LogSpan> ranges) {
        LogSpan range = ranges.get(record.partition());
        return range != null && range.start() <= record.offset() && record.offset() < range.end();
    }

    private static Function<RecordOutline, Optional<String>> readRemedies(
            RecordRefusal refusal, TopicAndGroupAdmin destination, List<String> topics, String prefix, Instant now) {
        Map<String, TopicDefinition> copies = new HashMap<>();
        destination
                .readTopicSettings(topics.stream().map(prefix::concat).toList())
                .forEach((name, settings) -> copies.put(name, new TopicDefinition(name, 1, 1, settings)));
        return record -> Optional.ofNullable(
                        copies.get(prefix + record.partition().topic()))
                .flatMap(copy -> refusal.findRemedy(record, copy, now));
    }

    private Optional<RecordOutline> searchOnce(
            ClusterName cluster, MirrorFailure failure, Supplier<Optional<RecordOutline>> search) {
        Search latest = searches.get(cluster);
        if (latest == null || !latest.failure().equals(failure)) {
            latest = new Search(failure, search.get());
            searches.put(cluster, latest);
        }
        return latest.refused();
    }

    /** MirrorMaker uses Convoy's login.  */
    private static Optional<String> findMissingRight(
            MirrorFailure failure, TopicAndGroupAdmin destination, List<String> topics, String prefix) {
        if (!failure.reason().startsWith("TopicAuthorizationException")) {
            return Optional.empty();
        }
        List<String> denied = destination
                .withAdmin(TenantAdmin::new)
                .describeTopics(topics.stream().map(prefix::concat).toList())
                .values()
                .stream()
                .filter(topic -> topic.authorizedOperations() != null
                        && !topic.authorizedOperations().isEmpty()
                        && !topic.authorizedOperations().contains(AclOperation.WRITE))
                .map(TopicDescription::name)
                .toList();
        return denied.isEmpty()
                ? Optional.empty()
                : Optional.of("In the destination, grant Convoy's login Write on "
                        + MigrationBlocker.abbreviateList(denied) + ".");
    }
}
