package io.convoy.engine.cassandra.guards;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Follows how far the delivery of hints lags behind their writing. A busy cluster always has a few hints in flight, so
 * an empty backlog cannot be required. Instead, a reading sets a watermark at the number of hints written so far. When
 * as many have been delivered, delivery has caught up with the time of that reading, and the next watermark is set.
 *
 * @param settled the number of undelivered hints that need no delivery, such as those that expired before the last
 *     comparison
 * @param caughtUpTo a time such that every other hint written before it has been delivered
 */
record HintBacklog(long settled, long watermark, Instant watermarkAt, Optional<Instant> caughtUpTo) {

    /** The longest accepted lag. It covers Cassandra's delivery cycle and the poll interval of an open gate. */
    static final Duration MAX_LAG = Duration.ofMinutes(3);

    /**
     * The hint counters of all nodes outside the datacenter to which the clients go.
     *
     * @param undelivered the hints written minus the hints delivered
     * @param isPending whether a node lists hints for another datacenter
     */
    record Reading(long written, long undelivered, boolean isPending, Instant at) {}

    /** Returns a backlog about which only the number of settled hints is known. */
    static HintBacklog startingWith(long settled, Instant now) {
        return new HintBacklog(settled, Long.MAX_VALUE, now, Optional.empty());
    }

    HintBacklog plusSettled(long hints) {
        return new HintBacklog(settled + hints, watermark, watermarkAt, caughtUpTo);
    }

    /** A restart resets a node's count of written hints, so that newer hints would seem to lie below the watermark. */
    HintBacklog withoutWatermark() {
        return new HintBacklog(settled, Long.MAX_VALUE, watermarkAt, caughtUpTo);
    }

    HintBacklog update(Reading reading) {
        long outstanding = reading.undelivered() - settled;
        if (outstanding < 0) {
            // Some of the hints that counted as settled were a backlog, which is still draining if hints are pending.
            return new HintBacklog(
                    reading.undelivered(),
                    reading.written(),
                    reading.at(),
                    reading.isPending() ? caughtUpTo : Optional.of(reading.at()));
        }
        if (outstanding == 0) {
            return withWatermark(reading, Optional.of(reading.at()));
        }
        if (reading.written() < watermark) {
            // There is no watermark yet, or a restart has reset a node's counters.
            return withWatermark(reading, caughtUpTo);
        }
        return reading.written() - outstanding >= watermark ? withWatermark(reading, Optional.of(watermarkAt)) : this;
    }

    boolean isDelivered(Instant now) {
        return caughtUpTo.filter(time -> !time.plus(MAX_LAG).isBefore(now)).isPresent();
    }

    /** Returns for how long the hints below the watermark have been awaited. */
    Duration measureWait(Instant now) {
        return Duration.between(watermarkAt, now);
    }

    private HintBacklog withWatermark(Reading reading, Optional<Instant> newCaughtUpTo) {
        return new HintBacklog(settled, reading.written(), reading.at(), newCaughtUpTo);
    }
}
