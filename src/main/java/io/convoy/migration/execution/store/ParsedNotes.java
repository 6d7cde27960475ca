package io.convoy.migration.execution.store;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.convoy.migration.execution.notes.ImmutableNote;
import io.convoy.migration.execution.notes.NoteKey;

/** Keeps large {@link ImmutableNote}s by their JSON, because most polls read what an earlier one has read or written. */
final class ParsedNotes {
    private static final int MIN_CHARACTERS = 8_000;
    private static final int MAX_TOTAL_CHARACTERS = 4_000_000;

    private record Entry(String json, Record note) {}

    /** The runs of other clusters use the same keys, and the length mostly tells them apart without hashing the text. */
    private record Key(NoteKey<?> note, int length) {}

    private static final Cache<Key, Entry> ENTRIES = Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(MAX_TOTAL_CHARACTERS)
            .weigher((Key key, Entry entry) -> key.length())
            .build();

    private ParsedNotes() {}

    static <N extends Record> N parse(NoteKey<N> key, String json) {
        Entry known = isShared(key, json) ? ENTRIES.getIfPresent(new Key(key, json.length())) : null;
        if (known != null && known.json().equals(json)) {
            return key.type().cast(known.note());
        }
        N note = JsonNotes.read(json, key.type());
        remember(key, json, note);
        return note;
    }

    static <N extends Record> void remember(NoteKey<N> key, String json, N note) {
        if (isShared(key, json)) {
            ENTRIES.put(new Key(key, json.length()), new Entry(json, note));
        }
    }

    private static boolean isShared(NoteKey<?> key, String json) {
        return json.length() >= MIN_CHARACTERS && ImmutableNote.class.isAssignableFrom(key.type());
    }
}
