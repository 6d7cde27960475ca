package io.convoy.hooks.subscriptions;

import io.convoy.hooks.delivery.WebhookAnswer;
import io.convoy.hooks.delivery.WebhookAnswer.Failed;
import io.convoy.hooks.delivery.WebhookAnswer.NotYet;
import io.convoy.hooks.delivery.WebhookAnswer.Refused;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides when an event is sent again after a subscriber did not accept it. Retries never stop and use exponential
 * backoff.
 */
public final class RedeliveryPolicy {

    static final Duration INITIAL_DELAY = Duration.ofSeconds(5);
    static final Duration MAX_DELAY = Duration.ofMinutes(5);

    private static final int MAX_DOUBLINGS = 10;

    private RedeliveryPolicy() {}

    /**
     * Returns the delay before the next attempt: the one that the subscriber requested, or else the backoff.
     *
     * @param attempt the number of the failed attempt, starting at 1
     */
    public static Duration delayAfter(int attempt, WebhookAnswer answer) {
        Optional<Duration> requestedDelay = answer instanceof NotYet notYet ? notYet.retryAfter() : Optional.empty();
        return requestedDelay.orElseGet(() -> computeBackoff(attempt));
    }

    private static Duration computeBackoff(int attempt) {
        Duration delay = INITIAL_DELAY.multipliedBy(1L << Math.min(attempt - 1, MAX_DOUBLINGS));
        return delay.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : delay;
    }

    /**
     * Describes why a delivery failed. The subscriber's response body is omitted, because only administrators may read
     * it.
     */
    public static String describeFailure(WebhookAnswer answer) {
        if (answer instanceof Failed failed) {
            return failed.reason();
        }
        return answer instanceof Refused refused ? "it answered " + refused.status() : "it asks for a later delivery";
    }
}
