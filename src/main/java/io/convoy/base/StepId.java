package io.convoy.base;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/** The name of one step, unique in its plan, for example {@code 040-replicate-orders}. */
public record StepId(@JsonValue String value) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public StepId {
        if (value.isBlank()) {
            throw new IllegalArgumentException("A step has an id");
        }
    }

    /** As a caller names it; a {@link Refusal} where it is none. */
    public static StepId parse(String text) {
        if (text.isBlank()) {
            throw Refusal.invalidAt("/step", "Name a step by its id, as in 210-rebuild");
        }
        return new StepId(text);
    }

    /** Without the number in front, which changes when a step comes in between: {@code replicate-orders}. */
    public String word() {
        return value.replaceFirst("^\\d+-", "");
    }

    @Override
    public String toString() {
        return value;
    }
}
