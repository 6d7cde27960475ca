package io.convoy.engine.kafka.cutover;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The clients that might still have been using the old brokers when an operator manually confirmed that the switch to
 * the new brokers was complete. The check before the old brokers stop then objects to no client. Only instances of 0.4.0
 * read the components.
 *
 * @param includesUnobserved whether Convoy was unable to observe all clients at the time of the confirmation
 */
record ClientConfirmation(Set<String> clients, boolean includesUnobserved) {

    private static final NoteKey<ClientConfirmation> NOTE_KEY =
            new NoteKey<>("kafka-clients/confirmation", ClientConfirmation.class);

    static Optional<ClientConfirmation> find(RunNotes notes) {
        return notes.find(NOTE_KEY);
    }

    static void saveTo(RunNotes notes, ClientWatch watch) {
        Set<String> clients =
                watch.listObservations().stream().map(ClientObservation::name).collect(Collectors.toSet());
        notes.put(
                NOTE_KEY, new ClientConfirmation(clients, !watch.listFailures().isEmpty()));
    }
}
