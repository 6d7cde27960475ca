package io.convoy.migration.execution.notes;

import io.convoy.common.base.Digest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An outage, a network fault or a failed comparison. The evidence lists it even if the run has overcome it.
 *
 * @param from when Convoy first saw it
 * @param until when Convoy saw it end; empty if it has not
 */
public record Incident(Instant from, Optional<Instant> until, String description) {

    private static final NoteKey<Incident> KEY = new NoteKey<>("incident", Incident.class);

    /** Stores the incident, replacing one with the same beginning and description. */
    public void saveTo(RunNotes notes) {
        notes.put(KEY.child(from.toEpochMilli(), Digest.of(description).brief()), this);
    }

    /** Records an observation, unless the run already has an incident with this description. */
    public static void recordOnce(RunNotes notes, String description, Instant now) {
        if (listIn(notes).stream().noneMatch(incident -> incident.description.equals(description))) {
            new Incident(now, Optional.empty(), description).saveTo(notes);
        }
    }

    public static List<Incident> listIn(RunNotes notes) {
        return notes.findAll(KEY);
    }
}
