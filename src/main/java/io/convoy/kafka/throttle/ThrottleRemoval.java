package io.convoy.kafka.throttle;

import io.convoy.kafka.model.Objection;
import java.util.Collection;
import java.util.List;

/**
 * The progress of removing a throttle.
 *
 * @param remainingSettings the settings that were read back and are still set
 * @param downBrokers the brokers that are down and keep their rate setting until they return; it no longer applies to
 *     any replica
 */
public record ThrottleRemoval(Collection<ThrottleSetting> standing, List<String> down) {

    static final ThrottleRemoval NOTHING = new ThrottleRemoval(List.of(), List.of());

    public ThrottleRemoval {
        standing = List.copyOf(standing);
        down = List.copyOf(down);
    }

    /** Returns whether the throttle no longer slows down any replica. */
    public boolean isDone() {
        return standing.isEmpty();
    }

    public String describe() {
        if (!isDone()) {
            return "the throttle is being removed: " + Objection.names(standing);
        }
        return down.isEmpty()
                ? "no throttle of this move is left"
                : "no replica is throttled; broker " + Objection.names(down)
                        + " is down; Convoy removes its rate limit when it is back";
    }
}
