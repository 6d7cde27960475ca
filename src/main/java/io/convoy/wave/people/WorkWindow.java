package io.convoy.wave.people;

import io.convoy.program.times.OpenTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The current state of a cluster's windows and change freezes.
 *
 * @param open whether disruptive steps may start now
 * @param changes when the window next closes or opens; empty if it never does
 */
public record WorkWindow(boolean open, Optional<Instant> changes) {

    static final WorkWindow ALWAYS = new WorkWindow(true, Optional.empty());

    static WorkWindow of(OpenTimes times, Instant now) {
        Optional<Instant> closes = times.closesAt(now);
        return closes.isPresent()
                ? new WorkWindow(true, closes.filter(end -> !end.equals(Instant.MAX)))
                : new WorkWindow(false, times.opensFor(Duration.ZERO, now));
    }
}
