package io.convoy.engine.kafka.simulation.twoclusters;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/** A topic with its settings and logs. */
final class RecordTopic {

    static final String RETENTION = "retention.ms";
    static final Map<String, String> COMPACTED = Map.of("cleanup.policy", "compact");

    static final Map<String, String> DEFAULTS = Map.of(
            "cleanup.policy",
            "delete",
            "compression.type",
            "producer",
            "delete.retention.ms",
            "86400000",
            "max.message.bytes",
            "1048588",
            "message.timestamp.after.max.ms",
            "3600000",
            "message.timestamp.before.max.ms",
            String.valueOf(Long.MAX_VALUE),
            "message.timestamp.type",
            "CreateTime",
            "min.insync.replicas",
            "1",
            RETENTION,
            "604800000",
            "segment.ms",
            "604800000");

    final String name;
    final Uuid id;
    final int replicas;
    final Map<String, String> overrides;
    final List<RecordLog> logs = new ArrayList<>();

    /** The retention that the topic had at first or got from its owner, whatever Convoy has set since. */
    long ownersRetentionMillis;

    RecordTopic(String name, Uuid id, int replicas, Map<String, String> overrides) {
        this.name = name;
        this.id = id;
        this.replicas = replicas;
        this.overrides = new TreeMap<>(overrides);
        this.ownersRetentionMillis = getNumber(RETENTION);
    }

    void growTo(int partitions) {
        while (logs.size() < partitions) {
            logs.add(new RecordLog(this, logs.size()));
        }
    }

    void setOwnersRetention(long millis) {
        ownersRetentionMillis = millis;
        overrides.put(RETENTION, String.valueOf(millis));
    }

    long getNumber(String key) {
        return Long.parseLong(requireNonNull(overrides.getOrDefault(key, DEFAULTS.get(key))));
    }

    boolean isCompacted() {
        return "compact".equals(overrides.get("cleanup.policy"));
    }
}
