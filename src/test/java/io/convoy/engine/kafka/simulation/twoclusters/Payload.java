package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.simulation.VirtualTime;
import org.jspecify.annotations.Nullable;

/**
 * What a producer sends. Each character of the key and the value stands for one byte.
 *
 * @param write absent in MirrorMaker's own topics, and if the application aborts the record
 */
record Payload(
        String key,
        @Nullable String value,
        long timestamp,
        String codec,
        @Nullable Write write) {

    static final String UNCOMPRESSED = "none";

    static Payload of(String key, @Nullable String value) {
        return new Payload(key, value, VirtualTime.currentTimeMillis(), UNCOMPRESSED, null);
    }

    int countBytes() {
        return write == null ? 0 : write.bytes;
    }

    Payload compressWith(String otherCodec) {
        return new Payload(key, value, timestamp, otherCodec, write);
    }
}
