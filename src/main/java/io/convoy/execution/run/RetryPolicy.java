package io.convoy.execution.run;

import java.time.Duration;
import java.util.Optional;

/**
 * A capped exponential backoff for failed attempts.
 *
 * @param maxAttempts the total number of attempts before the run needs an operator's attention
 */
public record RetryPolicy(int attempts, Duration first, double factor, Duration longest) {

    /** Returns the delay after the given one-based attempt has failed, or empty if it was the last one allowed. */
    public Optional<Duration> after(int attempt) {
        if (attempt >= attempts) {
            return Optional.empty();
        }
        double millis = first.toMillis() * Math.pow(factor, attempt - 1.0);
        return Optional.of(Duration.ofMillis((long) Math.min(millis, (double) longest.toMillis())));
    }
}
