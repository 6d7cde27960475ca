package io.convoy.execution.run;

import java.time.Duration;
import java.util.Optional;

/**
 * A capped exponential backoff for failed attempts.
 *
 * @param maxAttempts the total number of attempts before the run needs an operator's attention
 */
public record RetryPolicy(int maxAttempts, Duration initialDelay, double multiplier, Duration maxDelay) {

    /** Returns the delay after the given one-based attempt has failed, or empty if it was the last one allowed. */
    public Optional<Duration> delayAfter(int attempt) {
        if (attempt >= maxAttempts) {
            return Optional.empty();
        }
        double millis = initialDelay.toMillis() * Math.pow(multiplier, attempt - 1.0);
        return Optional.of(Duration.ofMillis((long) Math.min(millis, (double) maxDelay.toMillis())));
    }
}
