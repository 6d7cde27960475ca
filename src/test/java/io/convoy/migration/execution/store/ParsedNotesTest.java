package io.convoy.migration.execution.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.notes.ImmutableNote;
import org.junit.jupiter.api.Test;

class ParsedNotesTest {

    record Large(String text) implements ImmutableNote {}

    @Test
    void aChangedNoteOfTheSameLengthIsParsedAgain() {
        Large note = new Large("a".repeat(10_000));
        String json = JsonStepMemory.write(note);

        assertThat(JsonNotes.read(json, Large.class)).isSameAs(note);
        assertThat(JsonNotes.read(json.replace('a', 'b'), Large.class).text()).isEqualTo("b".repeat(10_000));
        assertThat(JsonNotes.read(json, Large.class)).isEqualTo(note);
    }
}
