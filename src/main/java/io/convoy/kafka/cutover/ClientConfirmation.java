package io.convoy.kafka.cutover;

import io.convoy.execution.notes.RunNotes;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The clients that an operator accepted by answering the cutover step. The check before the old brokers are retired
 * does not object to them again.
 *
 * @param includesUnobserved whether Convoy was unable to observe all clients at that time
 */
record ClientConfirmation(Set<String> clients, boolean includesUnobserved) {

    private static final String NOTE_KEY = "kafka-clients/confirmation";

    static Optional<ClientConfirmation> find(RunNotes notes) {
        return notes.find(NOTE_KEY, ClientConfirmation.class);
    }

    static void saveTo(RunNotes notes, ClientWatch watch) {
        Set<String> clients =
                watch.listObservations().stream().map(ClientObservation::name).collect(Collectors.toSet());
        notes.put(
                NOTE_KEY, new ClientConfirmation(clients, !watch.listFailures().isEmpty()));
    }
}
