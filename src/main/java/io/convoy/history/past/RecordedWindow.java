package io.convoy.history.past;

import java.time.Instant;
import java.util.Optional;

/** A change window in the recorded program: the clusters to which it applies, and when it is open. */
public record RecordedWindow(RecordedSelector selector, WindowSchedule schedule) {

    /** Determines when a window is open. */
    public interface WindowSchedule {
        /**
         * Returns the open interval that contains the instant. If there are several, it returns the one that ends last.
         */
        Optional<TimeInterval> findOpeningAt(Instant instant);
    }
}
