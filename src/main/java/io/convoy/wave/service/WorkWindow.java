package io.convoy.wave.service;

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
        Optional<Instant> closesAt = times.closesAt(now);
        return closesAt.isPresent()
                ? new WorkWindow(true, closesAt.filter(end -> !end.equals(Instant.MAX)))
                : new WorkWindow(false, times.findNextOpening(Duration.ZERO, now));
    }
}
