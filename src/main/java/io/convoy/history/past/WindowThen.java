package io.convoy.history.past;

import java.time.Instant;
import java.util.Optional;

/** A change window in the recorded program: the clusters to which it applies, and when it is open. */
public record WindowThen(SelectorThen select, Schedule schedule) {

    /** Determines when a window is open. */
    public interface Schedule {
        /**
         * Returns the open interval that contains the instant. If there are several, it returns the one that ends last.
         */
        Optional<Opening> at(Instant instant);
    }
}
