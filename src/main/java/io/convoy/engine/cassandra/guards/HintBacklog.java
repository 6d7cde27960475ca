package io.convoy.engine.cassandra.guards;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Follows how far the delivery of hints lags behind their writing. A busy cluster always has a few hints in flight, so
 * an empty backlog cannot be required. Instead, a reading sets a watermark at the number of hints written so far. When
 * as many have been delivered, delivery has caught up with the time of that reading, and the next watermark is set.
 *
 * @param caughtUpTo a time such that every hint written before it has been delivered
 */
record HintBacklog(long watermark, Instant watermarkAt, Optional<Instant> caughtUpTo) {

    /** The longest accepted lag. It covers Cassandra's delivery cycle and the poll interval of an open gate. */
    static final Duration MAX_LAG = Duration.ofMinutes(3);

    static final HintBacklog UNKNOWN = new HintBacklog(Long.MAX_VALUE, Instant.EPOCH, Optional.empty());

    /**
     * The hint counters of all nodes outside the datacenter to which the clients go.
     *
     * @param outstanding the undelivered hints that no pass or event accounts for
     * @param isPending whether a node lists hints for another datacenter
     */
    record Reading(long written, long outstanding, boolean isPending, Instant at) {}

    HintBacklog update(Reading reading) {
        if (reading.outstanding() == 0) {
            // Pending hints are then an older backlog, whose delivery hides the new hints behind it.
            return reading.isPending() && watermark == reading.written()
                    ? this
                    : withWatermark(reading, reading.isPending() ? caughtUpTo : Optional.of(reading.at()));
        }
        if (reading.written() < watermark) {
            return withWatermark(reading, caughtUpTo);
        }
        return reading.written() - reading.outstanding() >= watermark
                ? withWatermark(reading, Optional.of(watermarkAt))
                : this;
    }

    boolean isDelivered(Instant now) {
        return caughtUpTo.filter(time -> !time.plus(MAX_LAG).isBefore(now)).isPresent();
    }

    /** Returns for how long the hints below the watermark have been awaited. */
    Duration measureWait(Instant now) {
        return Duration.between(watermarkAt, now);
    }

    private HintBacklog withWatermark(Reading reading, Optional<Instant> newCaughtUpTo) {
        return new HintBacklog(reading.written(), reading.at(), newCaughtUpTo);
    }
}
