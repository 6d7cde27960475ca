package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.connection.MirrorFailure;
import io.convoy.engine.kafka.connection.RecordOutline;
import io.convoy.engine.kafka.model.TopicDefinition;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;

/** The reasons for which a topic refuses a copy, however often MirrorMaker sends it. */
enum RecordRefusal {
    SIZE("RecordTooLargeException"),
    TIMESTAMP("InvalidTimestampException"),
    MISSING_KEY("InvalidRecordException");

    private final String exception;

    RecordRefusal(String exception) {
        this.exception = exception;
    }

    static Optional<RecordRefusal> of(MirrorFailure failure) {
        return Stream.of(values())
                .filter(refusal -> failure.reason().startsWith(refusal.exception))
                .findFirst();
    }

    /** Returns what lets the copy pass; empty if the topic does not refuse the record for this reason. */
    Optional<String> findRemedy(RecordOutline record, TopicDefinition copy, Instant now) {
        if (this == SIZE && record.bytes() > RecordSizeLimit.MAX_BYTES) {
            return Optional.of("MirrorMaker cannot copy a record of " + new ByteSize(record.bytes())
                    + ". Roll back, or wait until it has left the source.");
        }
        long age = now.toEpochMilli() - record.timestamp();
        return switch (this) {
            // Convoy would replace a size limit that is set only in the destination.
            case SIZE ->
                findExceeded(copy, RecordSizeLimit.KEY, record.bytes())
                        .map(key ->
                                "Raise " + key + " of " + record.partition().topic() + " to at least " + record.bytes()
                                        + " in both clusters, and in target.topicSettings if that has the key.");
            case TIMESTAMP ->
                findExceeded(copy, "message.timestamp." + (age > 0 ? "before" : "after") + ".max.ms", Math.abs(age))
                        .map(key -> describeTemporary(key + "=" + Long.MAX_VALUE, copy));
            case MISSING_KEY ->
                Optional.of(copy)
                        .filter(topic -> topic.isCompacted() && !record.hasKey())
                        .map(topic -> describeTemporary(
                                        "retention.ms=-1, retention.bytes=-1 and cleanup.policy=delete", topic)
                                + " Convoy asks you to change them back before clients move.");
        };
    }

    private static String describeTemporary(String settings, TopicDefinition copy) {
        return "Give " + copy.name() + " in the destination " + settings + " until the record is copied.";
    }

    private static Optional<String> findExceeded(TopicDefinition copy, String key, long value) {
        return Optional.of(key)
                .filter(any -> value > NumberUtils.toLong(copy.settings().get(key), Long.MAX_VALUE));
    }
}
