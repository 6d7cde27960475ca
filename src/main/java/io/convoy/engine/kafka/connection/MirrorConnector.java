package io.convoy.engine.kafka.connection;

import io.convoy.common.base.Json;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.inventory.model.Cluster;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The settings of MirrorMaker's source connector, which running workers take from their configuration topic. A dedicated MirrorMaker has no
 * API to change them, so Convoy appends the record itself. A worker that becomes the leader replaces it with the settings in its file.
 */
public final class MirrorConnector {
    private static final byte[] KEY = "connector-MirrorSourceConnector".getBytes(StandardCharsets.UTF_8);
    private static final String PROPERTIES = "properties";

    public static final String EXCLUDED_TOPICS = "topics.exclude";
    private static final String NAME = "MirrorSourceConnector";

    private final Map<String, String> settings = new TreeMap<>();
    private String excludedByTasks = "";
    private boolean hasNoTasks;
    private boolean areEarlierTasksFenced;

    static String configTopic(String sourceAlias) {
        return "mm2-configs." + sourceAlias + ".internal";
    }

    void add(ConsumerRecord<byte[], byte[]> entry) {
        if (entry.value() != null && Arrays.equals(entry.key(), KEY)) {
            settings.clear();
            MirrorFailure.StatusCollector.parseJson(entry.value())
                    .path(PROPERTIES)
                    .properties()
                    .forEach(setting ->
                            settings.put(setting.getKey(), setting.getValue().asText()));
        } else if (entry.value() != null) {
            addTaskRecord(new String(entry.key(), StandardCharsets.UTF_8), entry.value());
        }
    }

    /** The leader writes each task's settings and commits them. Before the tasks start, it fences their predecessors and records that. */
    private void addTaskRecord(String key, byte[] value) {
        if (key.startsWith("task-" + NAME + "-")) {
            excludedByTasks = MirrorFailure.StatusCollector.parseJson(value)
                    .path(PROPERTIES)
                    .path(EXCLUDED_TOPICS)
                    .asText();
            hasNoTasks = false;
            areEarlierTasksFenced = false;
        } else if (key.equals("commit-" + NAME)) {
            hasNoTasks =
                    MirrorFailure.StatusCollector.parseJson(value).path("tasks").asInt(-1) == 0;
            areEarlierTasksFenced = false;
        } else if (key.equals("tasks-fencing-" + NAME)) {
            areEarlierTasksFenced = true;
        }
    }

    /** Returns whether no task is left that copies the topics of this filter. */
    boolean hasExcluded(String filter) {
        return filter.equals(settings.get(EXCLUDED_TOPICS))
                && (hasNoTasks || (areEarlierTasksFenced && filter.equals(excludedByTasks)));
    }

    Optional<String> findSetting(String key) {
        return settings.isEmpty() ? Optional.empty() : Optional.of(settings.getOrDefault(key, ""));
    }

    MirrorConnector copy() {
        MirrorConnector copy = new MirrorConnector();
        copy.settings.putAll(settings);
        copy.excludedByTasks = excludedByTasks;
        copy.hasNoTasks = hasNoTasks;
        copy.areEarlierTasksFenced = areEarlierTasksFenced;
        return copy;
    }

    /** Gives the connector these values, unless it has them or no worker has configured it yet. Its tasks restart, but no worker does. */
    public static void update(Cluster cluster, Map<String, String> values, KafkaConnections connections) {
        MigrationNodes nodes = MigrationNodes.of(cluster);
        String destination = nodes.destination().name();
        Map<String, String> settings = connections
                .getTopicAdminForSide(cluster, destination)
                .mirrorReader(nodes.source().name())
                .readConnector()
                .settings;
        if (settings.isEmpty() || settings.entrySet().containsAll(values.entrySet())) {
            return;
        }
        settings.putAll(values);
        byte[] value =
                Json.MAPPER.valueToTree(Map.of(PROPERTIES, settings)).toString().getBytes(StandardCharsets.UTF_8);
        connections.send(
                KafkaConnection.forSide(nodes, destination),
                List.of(new ProducerRecord<>(configTopic(nodes.mirrorAlias()), 0, KEY, value)));
    }
}
