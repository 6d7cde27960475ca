package io.convoy.migration.execution.notes;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The network faults that the latest check of a run's cluster has found.  A fault counts once it has lasted for a while.  */
public record NetworkStatus(List<Sighting> sightings) {

    private static final NoteKey<NetworkStatus> KEY = new NoteKey<>("network/status", NetworkStatus.class);
    private static final NoteKey<Check> CHECK = new NoteKey<>("network/check", Check.class);
    private static final Duration MAX_AGE = Duration.ofMinutes(1);
    private static final Duration LONGEST_REBOOT = Duration.ofMinutes(15);

    /**
     * Replaces the note of 0.3.0, whose instances cannot read the newer kinds of fault.
     *
     * @param completeSince the time since which every check has made all of its reads
     */
    record Check(List<Sighting> sightings, Optional<Instant> passedAt, Optional<Instant> completeSince) {}

    /** A fault that every check has found since the given time. */
    public record Sighting(NetworkFault fault, Instant since, boolean confirmed) {
        public boolean mayBeReboot(Instant now) {
            return fault.kind() == NetworkFault.Kind.NODE_DOWN && now.isBefore(since.plus(LONGEST_REBOOT));
        }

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

    /** Returns whether a fault has lasted for longer than a reboot takes, so that a remedy that gives up a node may be offered. */
    public static boolean hasLastingFault(RunNotes notes, Instant now) {
        return listConfirmed(notes).stream().anyMatch(sighting -> !now.isBefore(sighting.since.plus(LONGEST_REBOOT)));
    }

    /** Returns whether a check of the last minute has read all servers, and suspects none of them. */
    public static boolean hasPassedRecently(RunNotes notes, Instant now) {
        return notes.find(CHECK)
                .flatMap(Check::passedAt)
                .filter(at -> now.isBefore(at.plus(MAX_AGE)))
                .isPresent();
    }

    /**
     * Stores the result of a check, and the incidents that have begun or ended with it.
     *
     * @param isComplete whether the check could make all of its reads
     */
    public static void recordCheck(RunNotes notes, List<NetworkFault> faults, boolean isComplete, Instant now) {
        List<Sighting> previous = listSightings(notes);
        List<Sighting> current = new ArrayList<>();
        for (NetworkFault fault : faults) {
            Instant since = previous.stream()
                    .filter(sighting -> fault.continues(sighting.fault))
                    .map(Sighting::since)
                    .findFirst()
                    .orElse(now);
            current.add(new Sighting(
                    now.isBefore(since.plus(LONGEST_REBOOT)) ? fault : fault.offerLastResort(),
                    since,
                    !now.isBefore(since.plus(fault.confirmationTime()))));
        }
        Instant completeSince = notes.find(CHECK).flatMap(Check::completeSince).orElse(now);
        // Every busy copy is behind. That is a suspicion only if it may have stalled while it could not be read.
        boolean hasPassed = isComplete
                && current.stream()
                        .noneMatch(sighting -> sighting.confirmed
                                || sighting.fault.progress().isEmpty()
                                || !sighting.since.isAfter(completeSince));
        notes.put(
                CHECK,
                new Check(
                        current,
                        Optional.of(now).filter(at -> hasPassed),
                        Optional.of(completeSince).filter(at -> isComplete)));
        if (current.equals(previous)) {
            return;
        }
        // An incident that continues is ended here and then opened again, under the same key.
        previous.stream().filter(Sighting::confirmed).forEach(sighting -> sighting.toIncident(Optional.of(now))
                .saveTo(notes));
        current.stream().filter(Sighting::confirmed).forEach(sighting -> sighting.toIncident(Optional.empty())
                .saveTo(notes));
    }

    private static List<Sighting> listSightings(RunNotes notes) {
        return notes.find(CHECK)
                .map(Check::sightings)
                .or(() -> notes.find(KEY).map(NetworkStatus::sightings))
                .orElse(List.of());
    }
}
