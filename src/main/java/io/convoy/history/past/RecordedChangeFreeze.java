package io.convoy.history.past;

import java.time.Instant;

/** A change freeze in the recorded program. */
public record RecordedChangeFreeze(String name, RecordedSelector selector, TimeInterval interval) {

    public boolean overlaps(Instant from, Instant to) {
        return interval.contains(from)
                || (!interval.from().isBefore(from) && interval.from().isBefore(to));
    }
}
