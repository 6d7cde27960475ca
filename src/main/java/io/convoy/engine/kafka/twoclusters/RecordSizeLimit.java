package io.convoy.engine.kafka.twoclusters;

import java.util.List;
import java.util.Optional;

/** The size limit of MirrorMaker's copies. The source's would not do, because it applies to compressed batches, and a copy loses their codec. */
public final class RecordSizeLimit {

    public static final String KEY = "max.message.bytes";

    /** Brokers accept requests of up to 100 MiB by default. */
    static final int MAX_BYTES = 96 << 20;

    /** The second is for clusters that allow only 8 MiB. It is uneven, so that it differs from a value that a topic's owner has set. */
    static final List<String> LIFTED_VALUES = List.of(String.valueOf(MAX_BYTES), String.valueOf((8 << 20) - 4096));

    private RecordSizeLimit() {}

    /** Returns the highest limit that the destination allows; empty if the copies must keep the source's. */
    public static Optional<String> find(TwoClusterMigration migration) {
        return migration
                .destinationState()
                .map(TwoClusterMigration.DestinationState::recordSizeLimit)
                .orElse(Optional.of(LIFTED_VALUES.get(0)));
    }

    static boolean isLifted(String key, String value) {
        return key.equals(KEY) && LIFTED_VALUES.contains(value);
    }

    static String selectHigher(String first, String second) {
        return Long.parseLong(first) < Long.parseLong(second) ? second : first;
    }
}
