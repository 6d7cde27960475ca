package io.convoy.history.past;

import java.time.Instant;

/** A time interval that includes its start and excludes its end. */
public record Opening(Instant from, Instant to) {

    public boolean holds(Instant at) {
        return !at.isBefore(from) && at.isBefore(to);
    }
}
