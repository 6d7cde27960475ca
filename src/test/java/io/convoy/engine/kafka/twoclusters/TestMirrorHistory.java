package io.convoy.engine.kafka.twoclusters;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Stores what the gate's proof would have found. */
public final class TestMirrorHistory {
    private TestMirrorHistory() {}

    public static void storeDamage(String topic, RunNotes notes) {
        notes.put(
                new NoteKey<>("kafka/mirror-history", MirrorHistory.class),
                new MirrorHistory(
                        Instant.EPOCH,
                        false,
                        Map.of(topic, TopicHistory.NEW.withDamage("It was recreated")),
                        Optional.empty()));
    }
}
