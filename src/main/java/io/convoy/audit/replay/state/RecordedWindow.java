package io.convoy.audit.replay.state;

import java.time.Instant;
import java.util.Optional;

/** A maintenance window, as recorded in the audit log: the clusters to which it applies, and when it is open. */
public record RecordedWindow(RecordedSelector selector, WindowSchedule schedule, boolean isOnlyForCopies) {

    /** Determines when a window is open. */
    public interface WindowSchedule {
        /**
         * Returns the period during which the maintenance window is open at this instant, or empty if it is closed. If
         * several periods contain the instant, it returns the one that ends last.
         */
        Optional<TimeInterval> findOpeningAt(Instant instant);
    }
}
