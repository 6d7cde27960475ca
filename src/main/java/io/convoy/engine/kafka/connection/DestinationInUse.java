package io.convoy.engine.kafka.connection;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;

/**
 * A marker, stored with a run, which records that the new Kafka cluster has been operational and may hold data. If the
 * marker is absent, the new brokers never formed a cluster, so a rollback may delete them even if it cannot read them.
 */
public record DestinationInUse() {

    private static final NoteKey<DestinationInUse> KEY =
            new NoteKey<>("kafka/destination-in-use", DestinationInUse.class);

    public static void recordIn(RunNotes notes) {
        notes.put(KEY, new DestinationInUse());
    }

    public static boolean isRecordedIn(RunNotes notes) {
        return notes.find(KEY).isPresent();
    }

    public static boolean mayBeRecordedIn(RunNotes notes) {
        return notes.mayHaveStored(KEY);
    }
}
