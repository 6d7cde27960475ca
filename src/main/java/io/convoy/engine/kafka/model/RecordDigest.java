package io.convoy.engine.kafka.model;

/**
 * Identifies a committed record without holding its contents.
 *
 * @param hasBrokerTime whether the broker set the timestamp, in which case a copy does not have that of its original
 * @param key a hash of the key
 * @param content a hash of the key, the value and the headers
 */
public record RecordDigest(
        long offset, long timestamp, boolean hasBrokerTime, long key, long content, boolean isTombstone) {

    /** Identifies a record that has a value. */
    public RecordDigest(long offset, long timestamp, boolean hasBrokerTime, long key, long content) {
        this(offset, timestamp, hasBrokerTime, key, content, false);
    }

    /** Returns a hash of the content and the timestamp. */
    public long timedContent() {
        return content + timestamp;
    }
}
