package io.convoy.history.past;

import java.time.Instant;

/**
 * A period in which the selected clusters may start no run and no step other than an undo step, as recorded in the
 * audit log.
 */
public record RecordedChangeFreeze(String name, RecordedSelector selector, TimeInterval interval) {

    public boolean overlaps(Instant from, Instant to) {
        return interval.contains(from)
                || (!interval.from().isBefore(from) && interval.from().isBefore(to));
    }
}
