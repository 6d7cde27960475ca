package io.convoy.engine.kafka.simulation;

import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Exemption;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The records of one partition on each broker's disk. */
final class ReplicaLogs {

    /** Kafka leaves flushing to the operating system, which writes a page back after this time. */
    static final long WRITEBACK_MILLIS = 30_000;

    /** The log up to the latest record that a producer with {@code acks=all} has had acknowledged. */
    RecordBatch acknowledged = RecordBatch.EMPTY_LOG;

    /** Retention has deleted the records below this offset. */
    long startOffset;

    private final Map<Integer, RecordBatch> logsByBroker = new TreeMap<>();

    RecordBatch getLog(int broker) {
        return logsByBroker.getOrDefault(broker, RecordBatch.EMPTY_LOG);
    }

    void append(int leader, Set<Integer> inSync, long records, long millis) {
        RecordBatch appended = getLog(leader).append(records, millis);
        // An earlier loss must stay visible until the invariants are checked.
        acknowledged = appended.contains(acknowledged) ? appended : acknowledged;
        inSync.forEach(broker -> logsByBroker.put(broker, appended));
    }

    /** The follower truncates what the leader does not have, and fetches the rest. */
    void copy(int leader, int follower) {
        logsByBroker.put(follower, getLog(leader));
    }

    void delete(int broker) {
        logsByBroker.remove(broker);
    }

    void truncate(int broker, long lastMillis) {
        logsByBroker.computeIfPresent(broker, (id, log) -> log.truncateAfter(lastMillis));
    }

    /** Gives up the records that a fault has taken from a broker which Kafka may elect. */
    void excuseLossOn(int broker) {
        Exemption.DESTROYED_BY_FAULT.applyIf(!getLog(broker).contains(acknowledged));
        acknowledged = acknowledged.findCommonPrefix(getLog(broker));
        startOffset = Math.min(startOffset, acknowledged.endOffset);
    }

    void applyRetention(long retentionMillis) {
        startOffset = Math.max(
                startOffset, acknowledged.truncateAfter(VirtualTime.currentTimeMillis() - retentionMillis).endOffset);
    }

    boolean hasCompleteCopy() {
        return acknowledged.endOffset <= startOffset
                || logsByBroker.values().stream().anyMatch(log -> log.contains(acknowledged));
    }
}
