package io.convoy.hooks.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.base.DurationText;
import io.convoy.hooks.delivery.HookReply.Answered;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/**
 * Parses the retry delay that a receiver requests: the {@code retryAfter} field of the body or, failing that, the
 * {@code Retry-After} header (RFC 9110).
 */
final class RetryAfter {

    static final Duration SHORTEST = Duration.ofSeconds(1);
    static final Duration LONGEST = Duration.ofHours(1);

    private RetryAfter() {}

    /**
     * Returns the requested delay, clamped between {@link #MIN_DELAY} and {@link #MAX_DELAY}, or empty if the response
     * has no valid delay.
     */
    static Optional<Duration> of(Answered reply, Optional<JsonNode> body, Instant now) {
        return body.map(answer -> answer.path("retryAfter").asText(""))
                .flatMap(text -> wait(text, now))
                .or(() -> reply.retryAfter().flatMap(text -> wait(text, now)))
                .map(RetryAfter::bounded);
    }

    private static Optional<Duration> wait(String text, Instant now) {
        try {
            if (text.matches("\\d{1,9}")) {
                return Optional.of(Duration.ofSeconds(Long.parseLong(text)));
            }
            return Optional.of(text.contains(",") ? until(text, now) : DurationText.parse(text));
        } catch (DateTimeException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Duration until(String date, Instant now) {
        return Duration.between(now, ZonedDateTime.parse(date, DateTimeFormatter.RFC_1123_DATE_TIME));
    }

    private static Duration bounded(Duration wished) {
        Duration atLeast = wished.compareTo(SHORTEST) < 0 ? SHORTEST : wished;
        return atLeast.compareTo(LONGEST) > 0 ? LONGEST : atLeast;
    }
}
