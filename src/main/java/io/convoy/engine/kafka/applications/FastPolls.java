package io.convoy.engine.kafka.applications;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;

/** Times the polls of a cutover while an application waits for Convoy. */
final class FastPolls {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private FastPolls() {}

    /**
     * Returns the delay after a poll. Only a poll that starts after a writer's quiet time can release it, so one that would still run at that
     * moment is put off until then.
     */
    static Duration chooseDelay(Instant pollStart, Instant pollEnd, Stream<Instant> writerStops) {
        Duration untilNextEnd = INTERVAL.plus(Duration.between(pollStart, pollEnd));
        return writerStops
                .map(stop -> stop.plus(LastRecords.QUIET_TIME))
                .filter(pollStart::isBefore)
                .min(Comparator.naturalOrder())
                .map(quietAt -> quietAt.isAfter(pollEnd) ? Duration.between(pollEnd, quietAt) : Duration.ZERO)
                .filter(delay -> delay.compareTo(untilNextEnd) < 0)
                .orElse(INTERVAL);
    }
}
