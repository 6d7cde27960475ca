package io.convoy.aftercare;

import io.convoy.program.times.OpenTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Estimates when long work ends, from its rate so far. */
final class ExpectedEnd {

    /** No estimate reaches further, because a rate that low says nothing about the end. */
    private static final Duration HORIZON = Duration.ofDays(730);

    private ExpectedEnd() {}

    /** Fits the remaining work into the open times. The result is empty if there is no rate yet, or no end in sight. */
    static Optional<Instant> estimate(double fraction, Duration worked, OpenTimes open, Instant now) {
        double remainingMillis = (double) worked.toMillis() * (1 - fraction) / fraction;
        if (fraction <= 0 || worked.isZero() || remainingMillis > (double) HORIZON.toMillis()) {
            return Optional.empty();
        }
        Duration remaining = Duration.ofMillis((long) remainingMillis);
        Instant limit = now.plus(HORIZON);
        Optional<Instant> opening = open.findNextOpening(Duration.ZERO, now);
        while (opening.isPresent() && opening.get().isBefore(limit)) {
            Instant end = opening.get().plus(remaining);
            Instant closing = open.closesAt(opening.get()).orElseThrow();
            if (!end.isAfter(closing)) {
                return Optional.of(end);
            }
            remaining = Duration.between(closing, end);
            opening = open.findNextOpening(Duration.ZERO, closing);
        }
        return Optional.empty();
    }
}
