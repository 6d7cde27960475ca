package io.convoy.engine.kafka.simulation.twoclusters;

import static java.util.Objects.requireNonNull;

import io.convoy.common.base.Json;
import io.convoy.engine.kafka.twoclusters.RecordSizeLimit;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * MirrorMaker's source connector, from one start of its worker on. It obeys the worker's properties, and commits each
 * batch together with its source offsets. It knows topics only by name.
 */
final class MirrorTask {

    private static final int OFFSETS_PER_BATCH = 500;
    private static final int MAX_OFFSETS_BETWEEN_SYNCS = 100;
    private static final String OFFSET_KEY =
            "[\"MirrorSourceConnector\",{\"cluster\":\"%s\",\"partition\":%d,\"topic\":\"%s\"}]";

    private final RecordCluster source;
    private final RecordCluster destination;
    private final Map<String, String> properties;
    private final String alias;

    private final IsolationLevel isolation;
    private final String codec;
    private final long producerId;

    private final Map<TopicPartition, Long> positions = new HashMap<>();
    private final Map<TopicPartition, String> offsetKeys = new HashMap<>();

    /** The offset syncs that follow with the next batch. A crash loses them. */
    private final List<Payload> pendingSyncs = new ArrayList<>();

    private Predicate<String> isSelected = topic -> false;
    private long configsEnd;

    boolean hasFailed;

    MirrorTask(RecordCluster source, RecordCluster destination, Map<String, String> properties) {
        this.source = source;
        this.destination = destination;
        this.properties = properties;
        this.alias = requireNonNull(properties.get("clusters")).replaceFirst(",.*", "");
        String topics = properties.getOrDefault(alias + "->" + destination + ".topics", ".*");

        this.isolation = "read_committed".equals(properties.get(alias + ".consumer.isolation.level"))
                ? IsolationLevel.READ_COMMITTED
                : IsolationLevel.READ_UNCOMMITTED;
        this.codec = properties.getOrDefault(destination + ".producer.compression.type", Payload.UNCOMPRESSED);
        this.producerId = destination.initTransactions(alias + "-mm2-MirrorSourceConnector-0");
        endTransaction();
        Stream.of("configs", "offsets", "status", "offset-syncs")
                .map(this::nameOwnTopic)
                .filter(name -> !destination.topics.containsKey(name))
                .forEach(name -> createTopic(name, RecordTopic.COMPACTED));
        store(
                "configs",
                Payload.of(
                        "connector-MirrorSourceConnector",
                        "{\"properties\":{\"tasks.max\":\"%s\",\"topics\":\"%s\",\"topics.exclude\":\"%s\",\"sync.topic.configs.enabled\":\"%s\"}}"
                                .formatted(
                                        properties.get("tasks.max"),
                                        topics,
                                        properties
                                                .getOrDefault(alias + "->" + destination + ".topics.exclude", "")
                                                .replace("\\", "\\\\"),
                                        syncsSettings())));
        reportState("RUNNING", "");
    }

    void fail(String exception) {
        reportState("FAILED", exception);
        hasFailed = true;
    }

    private void reportState(String state, String trace) {
        store(
                "status",
                Payload.of(
                        "status-task-MirrorSourceConnector-0",
                        "{\"state\":\"" + state + "\",\"trace\":\"" + trace + "\"}"));
    }

    /** Copies one batch of each partition, and returns whether there was any. One that will abort is left open. */
    boolean copyBatch(boolean willAbort) {
        if (!willAbort) {
            pendingSyncs.forEach(sync -> store("offset-syncs", sync));
            pendingSyncs.clear();
        }
        boolean hasCopied = false;
        destination.listLogs(nameOwnTopic("configs")).stream()
                .filter(log -> log.end > configsEnd)
                .forEach(this::reconfigure);
        for (RecordTopic topic : source.topics.values()) {
            if (isSelected.test(topic.name)) {
                refreshTopic(topic);
                for (RecordLog log : topic.logs) {
                    hasCopied |= copyPartition(log, destination.getLog(log.id), willAbort);
                }
            }
        }
        return hasCopied;
    }

    /** A running worker follows the latest record of its configuration topic. Its task restarts, and reads its positions again. */
    private void reconfigure(RecordLog configs) {
        String connector = requireNonNull(configs.read(configs.end - 1, configs.end, IsolationLevel.READ_COMMITTED)
                .get(0)
                .payload()
                .value());
        isSelected = toFilter(connector, "topics")
                .and(toFilter(connector, "topics.exclude").negate());
        positions.clear();
        store("configs", Payload.of("task-MirrorSourceConnector-0", connector));
        store("configs", Payload.of("commit-MirrorSourceConnector", "{\"tasks\":1}"));
        store("configs", Payload.of("tasks-fencing-MirrorSourceConnector", "{\"task-count\":1}"));
        configsEnd = configs.end;
    }

    private static Predicate<String> toFilter(String connector, String key) {
        return Pattern.compile(Json.parseOrMissing(connector)
                        .path("properties")
                        .path(key)
                        .asText()
                        .replace(',', '|'))
                .asMatchPredicate();
    }

    boolean hasBacklog() {
        return source.listLogs().stream().anyMatch(log -> {
            long position = positions.getOrDefault(log.id, log.end);
            long limit = log.findLimit(IsolationLevel.READ_COMMITTED);
            return log.isInRange(position)
                    && position < limit
                    && !log.read(position, limit, IsolationLevel.READ_COMMITTED).isEmpty();
        });
    }

    void endTransaction() {
        destination.listLogs().forEach(log -> log.endTransaction(producerId));
    }

    private void refreshTopic(RecordTopic topic) {
        if (!destination.topics.containsKey(topic.name)) {
            createTopic(topic.name, topic.overrides);
        }
        RecordTopic copy = destination.getTopic(topic.name);
        copy.growTo(topic.logs.size());
        if (syncsSettings()) {
            copy.overrides.putAll(topic.overrides);
        }
    }

    private boolean syncsSettings() {
        return !"false".equals(properties.get("sync.topic.configs.enabled"));
    }

    private void createTopic(String name, Map<String, String> settings) {
        destination.createTopic(
                name, 1, Integer.parseInt(properties.getOrDefault("replication.factor", "2")), settings);
    }

    private boolean copyPartition(RecordLog log, RecordLog copy, boolean willAbort) {
        long position = positions.computeIfAbsent(log.id, this::loadPosition);
        long from = log.isInRange(position) ? position : log.start;
        long to = Math.max(from, Math.min(from + OFFSETS_PER_BATCH, log.findLimit(isolation)));
        List<RecordLog.Entry> batch = log.read(from, to, isolation);
        if (batch.stream()
                .anyMatch(entry -> entry.payload().countBytes() > copy.topic.getNumber(RecordSizeLimit.KEY))) {
            fail("RecordTooLargeException");
            return false;
        }
        positions.put(log.id, to);
        for (int index = 0; index < batch.size(); index++) {
            RecordLog.Entry entry = batch.get(index);
            if (index % MAX_OFFSETS_BETWEEN_SYNCS == 0 || index == batch.size() - 1) {
                pendingSyncs.add(toSync(log.id, entry.offset(), copy.end));
            }
            copy.appendInTransaction(entry.payload().compressWith(codec), producerId, willAbort);
            Optional.ofNullable(entry.payload().write()).ifPresent(write -> write.wasCopied |= !willAbort);
        }
        if (!batch.isEmpty() && !willAbort) {
            copy.endTransaction(producerId);
            store(
                    "offsets",
                    Payload.of(
                            toOffsetKey(log.id),
                            "{\"offset\":" + batch.get(batch.size() - 1).offset() + "}"));
        }
        return to > from;
    }

    private long loadPosition(TopicPartition partition) {
        return destination.listLogs(nameOwnTopic("offsets")).stream()
                .flatMap(log -> log.read(log.start, log.end, IsolationLevel.READ_COMMITTED).stream())
                .map(RecordLog.Entry::payload)
                .filter(stored -> stored.key().equals(toOffsetKey(partition)))
                .reduce((earlier, later) -> later)
                .map(stored -> Long.parseLong(requireNonNull(stored.value()).replaceAll("[^-0-9]", "")) + 1)
                .orElse(0L);
    }

    private String toOffsetKey(TopicPartition partition) {
        return offsetKeys.computeIfAbsent(partition, id -> OFFSET_KEY.formatted(alias, id.partition(), id.topic()));
    }

    private static Payload toSync(TopicPartition partition, long sourceOffset, long copyOffset) {
        byte[] topic = partition.topic().getBytes(StandardCharsets.UTF_8);
        byte[] key = new byte[Short.BYTES + topic.length + Integer.BYTES];
        byte[] value = new byte[2 * Long.BYTES];
        ByteBuffer.wrap(key).putShort((short) topic.length).put(topic).putInt(partition.partition());
        ByteBuffer.wrap(value).putLong(sourceOffset).putLong(copyOffset);
        return Payload.of(new String(key, StandardCharsets.ISO_8859_1), new String(value, StandardCharsets.ISO_8859_1));
    }

    private void store(String kind, Payload payload) {
        destination.listLogs(nameOwnTopic(kind)).forEach(log -> log.append(payload, RecordLog.NO_PRODUCER_ID));
    }

    private String nameOwnTopic(String kind) {
        return "mm2-" + kind + "." + alias + ".internal";
    }
}
