package io.convoy.kafka.throttle;

import io.convoy.kafka.throttle.ThrottleRate.Felt;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;

/**
 * The lag of a throttled copy at one moment. It is stored and compared with the next sample to see whether the copy
 * advances.
 *
 * @param lag the bytes that the new replicas lacked; empty if that could not be read
 */
public record CopyPulse(Instant at, OptionalLong lag) {

    /**
     * The interval is longer than the eleven-second window over which brokers measure a rate, because a copy uses the
     * window's quota at once and then pauses.
     */
    static final Duration BEAT = Duration.ofSeconds(15);

    /**
     * Returns the sample without its lag. Used when more copies have started, because the total lag is then no longer
     * comparable.
     */
    public CopyPulse joined() {
        return new CopyPulse(at, OptionalLong.empty());
    }

    boolean isBeatBefore(Instant later) {
        return Duration.between(at, later).compareTo(BEAT) >= 0;
    }

    Felt felt(CopyPulse later, boolean othersLag) {
        if (othersLag) {
            return Felt.OTHERS_LAG;
        }
        boolean standsStill = lag.isPresent()
                && later.lag.isPresent()
                && later.lag.getAsLong() > 0
                && later.lag.getAsLong() >= lag.getAsLong();
        return standsStill ? Felt.COPY_STANDS_STILL : Felt.ALL_IS_WELL;
    }
}
