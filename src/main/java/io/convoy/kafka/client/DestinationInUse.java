package io.convoy.kafka.client;

import io.convoy.execution.notes.RunNotes;

/**
 * A marker, stored with a run, which records that the new Kafka cluster has been operational and may hold data. Without
 * the marker, a rollback may delete new brokers even if it cannot read them, because they never formed a cluster.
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
