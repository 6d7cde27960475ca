package io.convoy.kafka.client;

import io.convoy.execution.notes.RunNotes;

/**
 * A run note which records that the target cluster has been operational and may hold data. If the note is absent, a
 * rollback may delete target brokers that cannot be read, because they never formed a cluster.
 */
public record DestinationInUse() {

    private static final String KEY = "kafka/destination-in-use";

    public static void recordIn(RunNotes notes) {
        notes.put(KEY, new DestinationInUse());
    }

    public static boolean isRecordedIn(RunNotes notes) {
        return notes.find(KEY, DestinationInUse.class).isPresent();
    }
}
