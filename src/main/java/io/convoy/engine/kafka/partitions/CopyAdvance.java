package io.convoy.engine.kafka.partitions;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Tracks when a reassignment last advanced: a partition arrived, a copy began or ended, or the running copies came closer
 * to their leaders than ever before. Estimates, rates and the size of the data change even while nothing is copied.
 *
 * @param workHash changes with the number of pending partitions and with the set of running copies
 * @param leastLag the fewest bytes that these copies have lacked
 */
record CopyAdvance(Instant at, int workHash, Instant sampledAt, Optional<Long> leastLag) {

    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(30);

    static CopyAdvance begin(int workHash, Instant now) {
        return new CopyAdvance(now, workHash, now, Optional.empty());
    }

    CopyAdvance update(int currentHash, Supplier<OptionalLong> lagReader, Instant now) {
        if (currentHash != workHash) {
            return begin(currentHash, now);
        }
        if (now.isBefore(sampledAt.plus(SAMPLE_INTERVAL))) {
            return this;
        }
        long lag = lagReader.get().orElse(Long.MAX_VALUE);
        return lag < leastLag.orElse(Long.MAX_VALUE)
                ? new CopyAdvance(now, workHash, now, Optional.of(lag))
                : new CopyAdvance(at, workHash, now, leastLag);
    }
}
