package io.convoy.migration.execution.store;

import io.convoy.migration.execution.notes.ImmutableNote;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps longer {@link ImmutableNote}s by their JSON, because most polls read what an earlier one has read or written. */
final class ParsedNotes {
    private static final int MIN_CHARACTERS = 500;
    private static final int MAX_TOTAL_CHARACTERS = 4_000_000;

    private record Entry(String json, Object note) {}

    /** The length mostly tells the notes of different runs apart, without hashing their text. */
    private record Key(Class<?> type, int length) {}

    /** A cache that ranks by frequency would reject the newest version of a note, which is the only one in use. */
    private static final Map<Key, Entry> BY_LAST_USE = new LinkedHashMap<>(16, 0.75f, true);

    private static long characters;

    private ParsedNotes() {}

    static <N> Optional<N> find(String json, Class<N> type) {
        return isShared(json, type)
                ? findEntry(new Key(type, json.length()))
                        .filter(entry -> entry.json().equals(json))
                        .map(entry -> type.cast(entry.note()))
                : Optional.empty();
    }

    static void remember(String json, Object note) {
        if (isShared(json, note.getClass())) {
            add(new Key(note.getClass(), json.length()), new Entry(json, note));
        }
    }

    private static synchronized Optional<Entry> findEntry(Key key) {
        return Optional.ofNullable(BY_LAST_USE.get(key));
    }

    private static synchronized void add(Key key, Entry entry) {
        if (BY_LAST_USE.put(key, entry) == null) {
            characters += key.length();
        }
        Iterator<Key> oldest = BY_LAST_USE.keySet().iterator();
        while (characters > MAX_TOTAL_CHARACTERS) {
            characters -= oldest.next().length();
            oldest.remove();
        }
    }

    private static boolean isShared(String json, Class<?> type) {
        return json.length() >= MIN_CHARACTERS && ImmutableNote.class.isAssignableFrom(type);
    }
}
