package io.convoy.api.http;

import io.convoy.base.DurationText;
import io.convoy.base.Refusal;
import java.time.Duration;

/** Parses durations in API requests. */
public final class RequestDurations {

    private RequestDurations() {}

    /**
     * Parses a duration such as {@code 30s} or {@code PT30S}, and rejects the request if the text is invalid.
     *
     * @param pointer the JSON pointer of the value, for the error message
     */
    public static Duration parse(String text, String pointer) {
        try {
            return DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt(pointer, "This is not a duration: write PT30S or 30s");
        }
    }
}
