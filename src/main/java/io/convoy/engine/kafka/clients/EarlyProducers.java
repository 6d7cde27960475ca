package io.convoy.engine.kafka.clients;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.List;
import java.util.Optional;

/**
 * The producers that brokers listed before the move changed anything. One that cannot reach the new brokers may be listed nowhere at the cutover.
 *
 * @param traces absent in the notes of 0.4.0
 */
public record EarlyProducers(List<String> identities, Optional<List<ProducerTrace>> traces) {

    private static final NoteKey<EarlyProducers> KEY =
            new NoteKey<>("kafka-clients/early-producers", EarlyProducers.class);

    public static void saveTo(RunNotes notes, ProducerSample sample) {
        notes.put(
                KEY,
                new EarlyProducers(
                        sample.traces().stream().map(ProducerTrace::identity).toList(), Optional.of(sample.traces())));
    }

    public static List<String> listIn(RunNotes notes) {
        return notes.find(KEY).map(EarlyProducers::identities).orElse(List.of());
    }

    /** Lists those with a topic that has been recreated, and has not got a record since. */
    public static List<ProducerTrace> listWithEmptiedTopic(RunNotes notes, ProducerSample sample) {
        return notes.find(KEY).flatMap(EarlyProducers::traces).orElse(List.of()).stream()
                .filter(trace -> trace.topics().orElse(List.of()).stream()
                        .map(sample.topics()::get)
                        .anyMatch(records -> records != null && records.all() == 0))
                .toList();
    }
}
