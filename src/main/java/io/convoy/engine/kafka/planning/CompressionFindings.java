package io.convoy.engine.kafka.planning;

import static java.util.Objects.requireNonNull;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.MirrorCodec;
import io.convoy.engine.kafka.twoclusters.RecordSizeLimit;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Tells the reviewer how MirrorMaker's copies are compressed, and what follows for clients, disks and size limits. */
final class CompressionFindings {

    private static final String SUBJECT = "compression";

    /** The assumed growth of a compressed topic. Kafka's clients do not reveal the codec of a batch. */
    private static final int EXPANSION = 10;

    private CompressionFindings() {}

    static List<Finding> of(TwoClusterMigration migration) {
        String key = MirrorCodec.SETTING + " in target." + (migration.isIntoExisting() ? "topicSettings" : "settings");
        Optional<MirrorCodec> chosen = MirrorCodec.findChosen(migration.nodes());
        if (!chosen.orElse(MirrorCodec.NONE).equals(MirrorCodec.NONE)) {
            return List.of(new Finding(
                    Severity.WARNING,
                    SUBJECT,
                    "Copies are compressed with " + chosen.orElseThrow().name() + ", because of " + key
                            + ". A consumer without that codec fails, and the copies' size may differ from the source's.",
                    "Check that every consumer can read it."));
        }
        Map<String, TopicDefinition> topics = migration.topics().stream()
                .filter(topic -> (chosen.isPresent() && migration.isIntoExisting())
                        || topic.settings()
                                .getOrDefault(MirrorCodec.SETTING, "producer")
                                .equals("producer"))
                .collect(Collectors.toMap(TopicDefinition::name, topic -> topic));
        if (topics.isEmpty()) {
            return List.of();
        }
        List<PartitionState> partitions = migration.sourceState().stream()
                .flatMap(state -> state.view().partitions().stream())
                .filter(partition -> topics.containsKey(partition.id().topic()))
                .toList();
        long bytes = partitions.stream()
                .mapToLong(partition -> partition.size().bytes())
                .sum();
        String remedy = "Set " + key
                + " to a codec that every consumer reads, or set it on the source's topics to their producers' codec.";
        Finding size = new Finding(
                Severity.WARNING,
                SUBJECT,
                "These topics are copied uncompressed: "
                        + MigrationBlocker.abbreviateList(new TreeSet<>(topics.keySet())) + ". One replica of them has "
                        + new ByteSize(bytes)
                        + " in " + migration.source()
                        + ". If their producers compress, the copies need more disk, bandwidth and time than this plan shows: "
                        + new ByteSize(bytes * EXPANSION)
                        + " at a ratio of " + EXPANSION
                        + ". They also reach retention.bytes"
                        + (RecordSizeLimit.find(migration).isPresent() ? "" : " and " + RecordSizeLimit.KEY)
                        + " earlier.",
                remedy + " Otherwise size " + migration.destination() + " for the uncompressed records.");
        List<String> limited = partitions.stream()
                .filter(partition -> mayOutgrowLimit(
                        partition, requireNonNull(topics.get(partition.id().topic()))))
                .map(partition -> partition.id().topic())
                .distinct()
                .sorted()
                .toList();
        return limited.isEmpty()
                ? List.of(size)
                : List.of(
                        size,
                        new Finding(
                                chosen.isPresent() ? Severity.WARNING : Severity.BLOCKER,
                                SUBJECT,
                                "Uncompressed copies of these topics could exceed retention.bytes and lose their oldest records: "
                                        + MigrationBlocker.abbreviateList(limited) + ".",
                                remedy
                                        + " If their producers do not compress, give the target's key the value producer."));
    }

    private static boolean mayOutgrowLimit(PartitionState partition, TopicDefinition topic) {
        long limit = Long.parseLong(topic.settings().getOrDefault("retention.bytes", "-1"));
        return limit >= 0
                && partition.size().bytes() * EXPANSION > limit
                && topic.settings().getOrDefault("cleanup.policy", "delete").contains("delete");
    }
}
