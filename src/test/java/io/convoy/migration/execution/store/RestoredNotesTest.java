package io.convoy.migration.execution.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RestoredNotesTest {

    private record Reading(Instant at) {}

    private static final NoteKey<Reading> FACT = new NoteKey<>("fact", Reading.class);
    private static final NoteKey<Reading> PROOF = new NoteKey<>("proof", Reading.class).holdingProof(Reading::at);
    private static final Reading BEFORE = new Reading(Instant.EPOCH);
    private static final Reading AFTER = new Reading(Instant.EPOCH.plusSeconds(1));

    private final RunNotes notes = JsonNotes.empty();

    @Test
    void aRestoreHidesOnlyEarlierProofs() {
        notes.put(FACT, BEFORE);
        notes.put(PROOF.child("a"), BEFORE);
        assertThat(notes.find(PROOF.child("a"))).contains(BEFORE);

        new RestoredRecord(AFTER.at(), true).saveTo(notes);
        notes.put(PROOF.child("b"), AFTER);

        assertThat(notes.find(FACT)).contains(BEFORE);
        assertThat(notes.find(PROOF.child("a"))).isEmpty();
        assertThat(notes.findAll(PROOF)).containsExactly(AFTER);
    }

    @Test
    void aMissingNoteProvesNothingAfterARestore() {
        assertThat(notes.mayHaveStored(FACT)).isFalse();
        new RestoredRecord(AFTER.at(), true).saveTo(notes);
        assertThat(notes.mayHaveStored(FACT)).isTrue();
    }
}
