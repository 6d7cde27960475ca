package io.convoy.engine.kafka.clients;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;

/**
 * The producers that brokers listed before the move changed anything. One that cannot reach the new brokers may be listed nowhere at the cutover.
 */
public record EarlyProducers(List<String> identities) {

    private static final NoteKey<EarlyProducers> KEY =
            new NoteKey<>("kafka-clients/early-producers", EarlyProducers.class);

    public static void saveTo(RunNotes notes, ProducerSample sample) {
        notes.put(
                KEY,
                new EarlyProducers(
                        sample.traces().stream().map(ProducerTrace::identity).toList()));
    }

    public static List<String> listIn(RunNotes notes) {
        return notes.find(KEY).map(EarlyProducers::identities).orElse(List.of());
    }
}
