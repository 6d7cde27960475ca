package io.convoy.execution.store;

import java.util.Optional;

/**
 * Serialises step memory to JSON and reads it back, as happens between two polls with a restart of Convoy in between.
 */
public final class Remembered {

    private Remembered() {}

    public static <M extends Record> M again(M memory, Class<M> type) {
        JsonMemory look = new JsonMemory(Optional.empty());
        look.as(type).orElseThrow().keep(memory);
        return new JsonMemory(look.after()).as(type).orElseThrow().known().orElseThrow();
    }
}
