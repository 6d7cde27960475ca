package io.convoy.execution.store;

import java.util.Optional;

/**
 * Serialises step memory to JSON and reads it back, as happens between two polls with a restart of Convoy in between.
 */
public final class Remembered {

    private Remembered() {}

    public static <M extends Record> M again(M memory, Class<M> type) {
        JsonStepMemory look = new JsonStepMemory(Optional.empty());
        look.deserialize(type).orElseThrow().set(memory);
        return new JsonStepMemory(look.currentJson()).deserialize(type).orElseThrow().get().orElseThrow();
    }
}
