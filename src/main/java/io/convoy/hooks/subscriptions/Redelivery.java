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
final class Redelivery {

    static final Duration FIRST = Duration.ofSeconds(5);
    static final Duration LONGEST = Duration.ofMinutes(5);

    private static final int DOUBLINGS = 10;

    private Redelivery() {}

    /**
     * Returns the delay before the next attempt: the one that the subscriber requested, or else the backoff.
     *
     * @param attempt the number of the failed attempt, starting at 1
     */
    static Duration after(int attempt, WebhookAnswer answer) {
        Optional<Duration> wished = answer instanceof NotYet notYet ? notYet.retryAfter() : Optional.empty();
        return wished.orElseGet(() -> backoff(attempt));
    }

    private static Duration backoff(int attempt) {
        Duration doubled = FIRST.multipliedBy(1L << Math.min(attempt - 1, DOUBLINGS));
        return doubled.compareTo(LONGEST) > 0 ? LONGEST : doubled;
    }

    /**
     * Describes why a delivery failed. The subscriber's response body is omitted, because only administrators may read
     * it.
     */
    static String reason(WebhookAnswer answer) {
        if (answer instanceof Failed failed) {
            return failed.reason();
        }
        return answer instanceof Refused refused ? "it answered " + refused.status() : "it asks for a later delivery";
    }
}
