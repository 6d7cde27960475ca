package io.convoy.engine.kafka.simulation.twoclusters;

import org.apache.kafka.common.IsolationLevel;

/** The default settings in which client libraries differ. In all, a group without an offset starts at the end. */
enum ClientLibrary {
    JAVA,
    LIBRDKAFKA,
    KAFKAJS;

    boolean isIdempotent() {
        return this == JAVA;
    }

    IsolationLevel isolation() {
        return this == JAVA ? IsolationLevel.READ_UNCOMMITTED : IsolationLevel.READ_COMMITTED;
    }

    /** The others commit only the offset after a record that they have received. */
    boolean commitsPositions() {
        return this == JAVA;
    }

    boolean canDecompress(String codec) {
        return this != KAFKAJS || codec.equals(Payload.UNCOMPRESSED) || codec.equals("gzip");
    }
}
