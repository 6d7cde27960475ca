package io.convoy.engine.k8ssandra.simulation;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** The time until which a part is unavailable. Outages may overlap. */
final class Outage {
    private Instant endsAt = Instant.MIN;

    void extendBy(Duration time) {
        endsAt = Collections.max(List.of(endsAt, VirtualTime.now().plus(time)));
    }

    boolean isOver() {
        return !VirtualTime.now().isBefore(endsAt);
    }
}
