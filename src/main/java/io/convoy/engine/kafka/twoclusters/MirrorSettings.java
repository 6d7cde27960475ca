package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.KafkaConnection;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.NameFilter;
import io.convoy.inventory.model.SourcePart;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.NodeOrder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds MirrorMaker's properties and the steps that start and stop it. Each cluster's alias is the name of its
 * datacenter.
 */
public record MirrorSettings(TwoClusterMigration migration) {

    public static final String SOFTWARE = "mirror-maker";
    public static final String VERSION = "4.3.1";
    public static final int PORT = 8083;

    /**
     * Topic settings that lift the timestamp limits. With a limit, the destination would reject the copies of old
     * records.
     */
    public static final Map<String, String> NO_TIMESTAMP_LIMITS = Map.of(
            "message.timestamp.before.max.ms",
            String.valueOf(Long.MAX_VALUE),
            "message.timestamp.after.max.ms",
            String.valueOf(Long.MAX_VALUE));

    /**
     * The topic settings that MirrorMaker must not synchronise: its default exclusions and every timestamp setting.
     * Convoy lifts the destination's timestamp limits so that it accepts old records, and synchronising them would
     * restore the limits during the copy.
     */
    private static final String UNSYNCED_SETTINGS =
            ".*replication.throttled.replicas, message.timestamp.*, unclean.leader.election.enable,"
                    + " min.insync.replicas";

    static final String SETTINGS_SYNC = "sync.topic.configs.enabled";

    private static final String POLICY_PACKAGE = "org.apache.kafka.connect.mirror.";
    private static final String TASKS = "tasks.max";
    private static final int REPLICAS = 3;
    private static final int TASKS_PER_WORKER = 4;
    private static final int MEBIBYTE = 1 << 20;
    private static final String TEN_MINUTES_MILLIS = "600000";

    static final Map<String, String> OFFSET_COMPACTION =
            Map.of("segment.ms", TEN_MINUTES_MILLIS, "delete.retention.ms", TEN_MINUTES_MILLIS);

    /**
     * Returns the MirrorMaker workers. Each runs on the machine of a destination broker, so that it consumes remotely
     * and produces locally. With an existing destination they have machines of their own.
     */
    public List<PlannedNode> workers() {
        if (migration.isIntoExisting()) {
            return migration.nodes().existingTarget().orElseThrow().workers().stream()
                    .map(PlannedNode::of)
                    .toList();
        }
        int workerCount = Math.min(
                migration.mirrorWorkers().orElse(1),
                migration.nodes().targetNodes().size());
        return IntStream.range(0, workerCount).mapToObj(this::buildWorker).toList();
    }

    private PlannedNode buildWorker(int index) {
        PlannedNode broker = migration.nodes().targetNodes().get(index);
        String name = migration.destination() + "-mirror" + (index == 0 ? "" : "-" + (index + 1));
        return new PlannedNode(name, broker.rack(), broker.address(), Optional.empty(), Optional.empty());
    }

    /** Returns the step that starts the workers. Repeating it with the same settings leaves running workers alone. */
    public ProvisionNodes startStep() {
        return startStep(migration.topics().stream().map(TopicDefinition::name).toList());
    }

    /** Returns the same step for an existing destination, to which the workers copy only these topics of the source. */
    ProvisionNodes startStep(List<String> topics) {
        Map<String, String> properties = properties();
        if (migration.isIntoExisting()) {
            // With a pattern, a new topic of the source would be copied into another tenant's topic of the same name.
            properties.put(topicFilterKey(), toTopicFilter(topics));
        }
        return new ProvisionNodes(migration.destination(), SOFTWARE, VERSION, workers(), properties);
    }

    /** Returns the connector's settings that follow the run: more workers need more tasks, and an existing destination's list of topics grows. */
    Map<String, String> selectChangingSettings(NodeOrder worker) {
        return Map.of(
                TASKS,
                String.valueOf(countTasks()),
                "topics",
                Objects.requireNonNull(worker.settings().get(topicFilterKey())));
    }

    int countTasks() {
        return TASKS_PER_WORKER * workers().size();
    }

    String topicFilterKey() {
        return migration.nodes().mirrorAlias() + "->" + migration.destination() + ".topics";
    }

    private static String toRegex(NameFilter topics) {
        String included = toAlternatives(topics.listIncluded());
        return topics.exclude().isEmpty()
                ? included
                : "(?!(" + toAlternatives(topics.exclude()) + ")$)(" + included + ")";
    }

    private static String toAlternatives(List<String> patterns) {
        return String.join("|", patterns).replace(".", "[.]").replace("*", ".*");
    }

    static String toTopicFilter(List<String> topics) {
        return topics.isEmpty()
                ? "^$"
                : topics.stream()
                        .sorted()
                        .map(topic -> topic.replace(".", "[.]"))
                        .collect(Collectors.joining(","));
    }

    /** Returns the topic settings under which copies keep the timestamps of their originals. */
    public static Map<String, String> timestampPreservingSettings() {
        Map<String, String> settings = new TreeMap<>(NO_TIMESTAMP_LIMITS);
        settings.put("message.timestamp.type", "CreateTime");
        return settings;
    }

    /** Returns whether a copy follows its original in this setting while MirrorMaker runs. */
    static boolean isSynchronised(String key) {
        return !key.matches(UNSYNCED_SETTINGS.replace(", ", "|"));
    }

    public RetireNodes stopStep() {
        return new RetireNodes(migration.destination(), SOFTWARE, VERSION, workers());
    }

    /** Returns the prefix of the copied topics' names, or an empty string. */
    public String prefix() {
        return hasPrefix() ? migration.nodes().mirrorAlias() + "." : "";
    }

    private boolean hasPrefix() {
        return migration
                .nodes()
                .cluster()
                .target()
                .map(MigrationTarget::clients)
                .flatMap(MigrationTarget.ClientConstraints::prefixedTopics)
                .orElse(false);
    }

    private KafkaConnection connectionTo(String datacenter) {
        return KafkaConnection.forSide(migration.nodes(), datacenter);
    }

    /** Describes the files and environment variables that a worker needs to log in to both clusters. */
    public TreeSet<String> listRequiredSecrets() {
        TreeSet<String> requirements =
                new MirrorSecuritySettings(connectionTo(migration.source())).listRequiredSecrets();
        requirements.addAll(new MirrorSecuritySettings(connectionTo(migration.destination())).listRequiredSecrets());
        return requirements;
    }

    private Map<String, String> properties() {
        String sourceAlias = migration.nodes().mirrorAlias();
        String targetAlias = migration.destination();
        String flowPrefix = sourceAlias + "->" + targetAlias + ".";
        Map<String, String> properties = new TreeMap<>();
        properties.put("clusters", sourceAlias + ", " + targetAlias);
        properties.put(
                sourceAlias + ".bootstrap.servers",
                connectionTo(migration.source()).bootstrap());
        properties.put(
                targetAlias + ".bootstrap.servers", connectionTo(targetAlias).bootstrap());
        properties.putAll(new MirrorSecuritySettings(connectionTo(migration.source())).buildProperties(sourceAlias));
        properties.putAll(new MirrorSecuritySettings(connectionTo(targetAlias)).buildProperties(targetAlias));
        properties.putAll(MirrorSecuritySettings.buildProviderProperties(properties));
        properties.put(flowPrefix + "enabled", "true");
        putTopicAndGroupFilters(properties, flowPrefix);
        properties.put(targetAlias + "->" + sourceAlias + ".enabled", "false");
        properties.put(targetAlias + "->" + sourceAlias + ".emit.heartbeats.enabled", "false");
        properties.put(
                "replication.policy.class",
                POLICY_PACKAGE + (hasPrefix() ? "DefaultReplicationPolicy" : "IdentityReplicationPolicy"));
        // This key must be prefixed with the target cluster's alias. Without the prefix it would be ignored, and
        // offsets would be written only once a minute.
        properties.put(targetAlias + ".offset.flush.interval.ms", "2000");
        // MirrorMaker would copy a lower retention too, also to a topic whose writer has moved.
        properties.put(SETTINGS_SYNC, "false");
        putWorkerCoordination(properties);
        putOffsetCompaction(properties);
        putOffsetSyncSettings(properties);
        putCopySettings(properties, flowPrefix);
        putReplicationFactors(properties);
        properties.put("heartbeats.replication.enabled", "false");
        // MirrorMaker creates a topic "heartbeats" even if it emits none. Only an invalid factor prevents that.
        properties.put("heartbeats.topic.replication.factor", "0");
        return properties;
    }

    /**
     * Adds the settings that let MirrorMaker's workers share tasks. The workers find each other through the destination
     * cluster and forward work over HTTP.
     */
    private void putWorkerCoordination(Map<String, String> properties) {
        properties.put("listeners", "http://" + NodeOrder.ADDRESS_PLACEHOLDER + ":" + PORT);
        properties.put("dedicated.mode.enable.internal.rest", "true");
        properties.put(TASKS, String.valueOf(countTasks()));
        // By default, the tasks of a dead worker would stay unassigned for five minutes.
        properties.put(migration.destination() + ".scheduled.rebalance.max.delay.ms", "0");
    }

    /**
     * Makes the offsets topic compact quickly. MirrorMaker writes to it every two seconds and Convoy reads all of it at
     * each poll; by default Kafka would keep it uncompacted for a week.
     */
    private static void putOffsetCompaction(Map<String, String> properties) {
        OFFSET_COMPACTION.forEach((key, value) -> properties.put("offset.storage." + key, value));
    }

    /**
     * Configures MirrorMaker to copy all selected user topics; its default exclusions would skip topics such as {@code
     * orders.replica}. It follows no group, because Convoy sets their offsets itself.
     */
    private void putTopicAndGroupFilters(Map<String, String> properties, String flowPrefix) {
        properties.put(
                flowPrefix + "topics",
                toRegex(SourcePart.topicsOf(migration.nodes().cluster())));
        properties.put(flowPrefix + "topics.exclude", InternalTopics.PATTERN);
        properties.put(flowPrefix + "config.properties.exclude", UNSYNCED_SETTINGS);
        properties.put(flowPrefix + "groups.exclude", ".*");
    }

    /**
     * Configures the consumers, which read from the remote source, and the producers, which write to the local
     * destination.
     */
    private void putCopySettings(Map<String, String> properties, String flowPrefix) {
        String consumerPrefix = migration.nodes().mirrorAlias() + ".consumer.";
        String producerPrefix = migration.destination() + ".producer.";
        // Copy only committed records. Records of aborted transactions would be visible to consumers in the destination
        // if they were copied.
        properties.put(consumerPrefix + "isolation.level", "read_committed");
        // Otherwise a consumer's next request for metadata would create a deleted topic again.
        for (String alias : List.of(migration.nodes().mirrorAlias(), migration.destination())) {
            properties.put(alias + ".consumer.allow.auto.create.topics", "false");
        }
        // Let the operating system size the buffer. The default of 64 KiB allows only 1.3 MB/s at a round trip of 50
        // ms.
        properties.put(consumerPrefix + "receive.buffer.bytes", "-1");
        properties.put(
                MirrorCodec.propertyFor(migration.destination()),
                MirrorCodec.findChosen(migration.nodes())
                        .orElse(MirrorCodec.NONE)
                        .name());
        properties.put(producerPrefix + "max.request.size", String.valueOf(RecordSizeLimit.MAX_BYTES));
        properties.put(producerPrefix + "buffer.memory", MEBIBYTE * 128 + "");
        // Records and their source offsets are written in one transaction, so a worker's crash causes no duplicates.
        // Transactions are committed at an interval, because with one per fetch the offset records would soon outnumber
        // the data records.
        properties.put(migration.destination() + ".exactly.once.source.support", "enabled");
        properties.put(flowPrefix + "transaction.boundary", "interval");
        properties.put(flowPrefix + "transaction.boundary.interval.ms", "2000");
    }

    private static void putOffsetSyncSettings(Map<String, String> properties) {
        properties.put("refresh.topics.interval.seconds", "10");
        // The next settings keep MirrorMaker from writing anything to the source cluster.
        properties.put("offset-syncs.topic.location", "target");
        properties.put("emit.heartbeats.enabled", "false");
        properties.put("sync.topic.acls.enabled", "false");
    }

    private void putReplicationFactors(Map<String, String> properties) {
        String replicas = String.valueOf(
                Math.min(REPLICAS, migration.nodes().targetNodes().size()));
        for (String key : new String[] {
            "replication.factor",
            "checkpoints.topic.replication.factor",
            "offset-syncs.topic.replication.factor",
            "offset.storage.replication.factor",
            "status.storage.replication.factor",
            "config.storage.replication.factor"
        }) {
            properties.put(key, replicas);
        }
    }
}
