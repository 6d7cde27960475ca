package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.RunId;
import io.convoy.engine.kafka.connection.TenantAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;

/** Derives the topics that a move needs in an existing cluster, and asks that cluster whether it would accept them. */
public record TenantTopics(
        MigrationNodes nodes, TenantAdmin destination, ToIntFunction<List<TopicDefinition>> brokerCounter) {

    /** The rights that Convoy and MirrorMaker need on a topic, besides Create. */
    public static final List<AclOperation> RIGHTS = List.of(
            AclOperation.READ,
            AclOperation.WRITE,
            AclOperation.DELETE,
            AclOperation.ALTER,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.ALTER_CONFIGS);

    /** These are set even if the destination's defaults are the same today, because its owner may change those. */
    private static final Set<String> PINNED_KEYS = Set.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "delete.retention.ms",
            "min.compaction.lag.ms",
            "max.compaction.lag.ms",
            "max.message.bytes",
            "message.timestamp.type");

    private static final int MIRROR_REPLICAS = 3;

    /** The setting that marks a new topic as a run's. A difference of seconds in it affects no client. */
    static final String MARKER_KEY = "delete.retention.ms";

    private static final String MARKER_DEFAULT = "86400000";
    private static final int MARKER_MASK = 0xffff;

    /**
     * The result of a trial creation.
     *
     * @param accepted the topics with exactly the settings to request
     */
    public record Trial(List<TopicDefinition> accepted, Map<String, ApiException> refusals) {}

    public static TenantTopics of(Cluster cluster, TopicAndGroupAdmin destination) {
        return new TenantTopics(
                MigrationNodes.of(cluster), destination.withAdmin(TenantAdmin::new), destination::countBrokersFor);
    }

    private ExistingTarget target() {
        return nodes.existingTarget().orElseThrow();
    }

    /** Lists the step's topics with their effective settings and, if the step prepares copies, MirrorMaker's own topics. */
    public List<TopicDefinition> listDesired(List<TopicDefinition> sourceTopics, MakeTopics step) {
        List<TopicDefinition> topics = Stream.concat(
                        TopicDiff.listDesiredTopics(sourceTopics, step).stream(),
                        step.forCopies().isPresent() ? listMirrorTopics() : Stream.empty())
                .toList();
        int brokerCount = brokerCounter.applyAsInt(topics);
        return topics.stream()
                .map(topic -> applyTargetOptions(topic, brokerCount))
                .toList();
    }

    /** Tries the lifted limits on one of MirrorMaker's own topics, because the others may exist. The inventory's value is never lifted. */
    public Optional<String> findRecordSizeLimit() {
        if (target().topicSettings().containsKey(RecordSizeLimit.KEY)) {
            return Optional.empty();
        }
        TopicDefinition own = listMirrorTopics().findFirst().orElseThrow();
        int brokerCount = brokerCounter.applyAsInt(List.of(own));
        return RecordSizeLimit.LIFTED_VALUES.stream()
                .filter(limit -> destination
                        .validateTopics(List.of(applyTargetOptions(
                                new TopicDefinition(
                                        own.name(), 1, own.replicationFactor(), Map.of(RecordSizeLimit.KEY, limit)),
                                brokerCount)))
                        .refusals()
                        .isEmpty())
                .findFirst();
    }

    private Stream<TopicDefinition> listMirrorTopics() {
        Map<String, String> compacted = Map.of("cleanup.policy", "compact");
        Map<String, String> offsets = new TreeMap<>(MirrorSettings.OFFSET_COMPACTION);
        offsets.putAll(compacted);
        return Stream.of("mm2-configs.%s", "mm2-offsets.%s", "mm2-status.%s", "mm2-offset-syncs.%s", "%s.checkpoints")
                .map(name -> new TopicDefinition(
                        name.formatted(nodes.mirrorAlias()) + ".internal",
                        1,
                        MIRROR_REPLICAS,
                        name.startsWith("mm2-offsets") ? offsets : compacted));
    }

    private TopicDefinition applyTargetOptions(TopicDefinition topic, int brokerCount) {
        int replicas = target().replicationFactor().orElse(Math.min(brokerCount, topic.replicationFactor()));
        Map<String, String> settings =
                new TreeMap<>(topic.limitToBrokers(replicas).settings());
        settings.putAll(target().topicSettings());
        settings.values().removeIf(ExistingTarget.BROKER_DEFAULT::equals);
        if (!InternalTopics.isUserTopic(topic.name())) {
            settings.put("cleanup.policy", "compact");
        }
        return new TopicDefinition(topic.name(), topic.partitions(), replicas, settings);
    }

    /**
     * Validates the topics twice. The first request has only the pinned settings, and reveals the cluster's defaults.
     * The second adds those that differ from the defaults, because services refuse many keys whatever their value.
     */
    public Trial tryCreating(List<TopicDefinition> topics) {
        TenantAdmin.Validation first = destination.validateTopics(
                topics.stream().map(topic -> toRequest(topic, Map.of())).toList());
        List<TopicDefinition> requests = topics.stream()
                .filter(topic -> first.settings().containsKey(topic.name()))
                .map(topic -> toRequest(topic, first.settings().getOrDefault(topic.name(), Map.of())))
                .toList();
        Map<String, ApiException> refusals = new TreeMap<>(first.refusals());
        refusals.putAll(destination.validateTopics(requests).refusals());
        return new Trial(
                requests.stream()
                        .filter(topic -> !refusals.containsKey(topic.name()))
                        .toList(),
                refusals);
    }

    /** Keeps the pinned settings, the target's own, and those that differ from the given defaults. */
    TopicDefinition toRequest(TopicDefinition topic, Map<String, String> defaults) {
        Map<String, String> settings = new TreeMap<>(topic.settings());
        settings.entrySet()
                .removeIf(setting -> !PINNED_KEYS.contains(setting.getKey())
                        && !target().topicSettings().containsKey(setting.getKey())
                        && defaults.getOrDefault(setting.getKey(), setting.getValue())
                                .equals(setting.getValue()));
        return new TopicDefinition(topic.name(), topic.partitions(), topic.replicationFactor(), settings);
    }

    /** Adds the run's marker to a value of {@link #MARKER_KEY}, or removes it. */
    static String toggleMarker(String value, RunId run) {
        long marker = (run.toString().hashCode() & MARKER_MASK) | 1;
        return Long.toString(Long.parseLong(value) ^ marker);
    }

    /** Gives the topic a value that only this run would choose; empty if the inventory prescribes that setting. */
    Optional<TopicDefinition> markAsOwn(TopicDefinition topic, RunId run) {
        if (target().topicSettings().containsKey(MARKER_KEY)) {
            return Optional.empty();
        }
        Map<String, String> settings = new TreeMap<>(topic.settings());
        settings.put(MARKER_KEY, toggleMarker(settings.getOrDefault(MARKER_KEY, MARKER_DEFAULT), run));
        return Optional.of(new TopicDefinition(topic.name(), topic.partitions(), topic.replicationFactor(), settings));
    }
}
