package io.convoy.history.past;

import java.time.Instant;

/** A change freeze in the recorded program. */
public record FreezeThen(String name, SelectorThen select, Opening span) {

    public boolean touches(Instant from, Instant to) {
        return span.holds(from) || (!span.from().isBefore(from) && span.from().isBefore(to));
    }
}
