package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;

/** The time for which something does not work. Overlapping outages end with the last one. */
final class Outage {

    private long endNanos;

    void extend(Duration time) {
        endNanos = Math.max(endNanos, VirtualTime.nanoTime() + time.toNanos());
    }

    boolean isOver() {
        return VirtualTime.nanoTime() >= endNanos;
    }
}
