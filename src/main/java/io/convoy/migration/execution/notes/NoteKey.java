package io.convoy.migration.execution.notes;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * The key of a run's note, with the type of the record that is stored under it.
 *
 * <p>Declare each key as a constant, and derive the keys for single steps, keyspaces or nodes with {@link #child}. The
 * compatibility tests pin the text and the JSON of every constant, because a run must find its notes after an upgrade.
 */
public record NoteKey<N extends Record>(String text, Class<N> type) {

    /** Returns the key that has the parts appended, each after a slash. */
    public NoteKey<N> child(Object... parts) {
        return new NoteKey<>(
                Arrays.stream(parts).map(String::valueOf).collect(Collectors.joining("/", childPrefix(), "")), type);
    }

    /** Returns the text with which the keys of all children start. */
    public String childPrefix() {
        return text + "/";
    }
}
