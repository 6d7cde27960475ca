package io.convoy.migration.execution.notes;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The network faults that the latest check of a run's cluster has found. A fault counts once it has lasted for 20 seconds. */
public record NetworkStatus(List<Sighting> sightings) {

    private static final NoteKey<NetworkStatus> KEY = new NoteKey<>("network/status", NetworkStatus.class);
    private static final Duration CONFIRMATION_TIME = Duration.ofSeconds(20);

    /** A fault that every check has found since the given time. */
    public record Sighting(NetworkFault fault, Instant since, boolean confirmed) {
        private Incident toIncident(Optional<Instant> until) {
            return new Incident(since, until, fault.description());
        }
    }

    public NetworkStatus {
        sightings = List.copyOf(sightings);
    }

    public static List<Sighting> listConfirmed(RunNotes notes) {
        return listSightings(notes).stream().filter(Sighting::confirmed).toList();
    }

    /** Stores the result of a check, and the incidents that have begun or ended with it. */
    public static void recordCheck(RunNotes notes, List<NetworkFault> faults, Instant now) {
        List<Sighting> previous = listSightings(notes);
        List<Sighting> current = new ArrayList<>();
        for (NetworkFault fault : faults) {
            Instant since = previous.stream()
                    .filter(sighting -> fault.continues(sighting.fault))
                    .map(Sighting::since)
                    .findFirst()
                    .orElse(now);
            current.add(new Sighting(fault, since, !now.isBefore(since.plus(CONFIRMATION_TIME))));
        }
        if (current.equals(previous)) {
            return;
        }
        current.stream().filter(Sighting::confirmed).forEach(sighting -> sighting.toIncident(Optional.empty())
                .saveTo(notes));
        previous.stream()
                .filter(sighting -> sighting.confirmed && !faults.contains(sighting.fault))
                .forEach(sighting -> sighting.toIncident(Optional.of(now)).saveTo(notes));
        notes.put(KEY, new NetworkStatus(current));
    }

    private static List<Sighting> listSightings(RunNotes notes) {
        return notes.find(KEY).map(NetworkStatus::sightings).orElse(List.of());
    }
}
