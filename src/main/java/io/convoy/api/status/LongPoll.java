package io.convoy.api.status;

import io.convoy.api.http.Durations;
import io.convoy.base.DurationText;
import io.convoy.base.Refusal;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The query parameters of a long poll for a status change.
 *
 * @param timeout the maximum time to wait for a change
 * @param knownVersion the status version that the client already has
 */
record LongPoll(Duration longest, long since) {

    private static final Duration LONGEST = Duration.ofMinutes(2);

    private static final Pattern FIRST_WAIT = Pattern.compile("wait=(\\w{1,9})&since=(\\d{1,18})");
    private static final Pattern FIRST_SINCE = Pattern.compile("since=(\\d{1,18})&wait=(\\w{1,9})");

    /**
     * Parses a query string that consists of exactly {@code wait} and {@code since}. Returns empty for any other or
     * invalid query.
     */
    static Optional<LongPoll> of(String query) {
        Matcher wait = FIRST_WAIT.matcher(query);
        if (wait.matches()) {
            return of(wait.group(1), wait.group(2));
        }
        Matcher since = FIRST_SINCE.matcher(query);
        return since.matches() ? of(since.group(2), since.group(1)) : Optional.empty();
    }

    private static Optional<LongPoll> of(String wait, String since) {
        try {
            return Optional.of(new LongPoll(parse(wait), Long.parseLong(since)));
        } catch (Refusal mistake) {
            return Optional.empty();
        }
    }

    static Duration parse(String wait) {
        Duration parsed = Durations.parse(wait, "");
        if (parsed.isNegative() || parsed.compareTo(LONGEST) > 0) {
            throw Refusal.invalidAt("", "wait is at most " + DurationText.format(LONGEST));
        }
        return parsed;
    }
}
