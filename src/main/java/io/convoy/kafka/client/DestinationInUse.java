package io.convoy.kafka.client;

import io.convoy.execution.notes.RunNotes;

/**
 * The run's note that a second cluster has worked and may hold data. Without it, a rollback may delete brokers that never formed a
 * cluster although they cannot be read.
 */
public record DestinationInUse() {

    private static final String KEY = "kafka/destination-in-use";

    public static void keep(RunNotes notes) {
        notes.keep(KEY, new DestinationInUse());
    }

    public static boolean isNoted(RunNotes notes) {
        return notes.find(KEY, DestinationInUse.class).isPresent();
    }
}
