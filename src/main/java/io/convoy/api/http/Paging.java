package io.convoy.api.http;

import io.convoy.base.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The page of a list that a request selects with the {@code limit} and {@code after} query parameters.
 *
 * @param after the key of the last item that the client has received
 */
public record Paging(int limit, Optional<String> after) {

    static final int USUAL = 100;
    static final int MOST = 1000;

    public static Paging of(@Nullable String limit, @Nullable String after) {
        return new Paging(
                Optional.ofNullable(limit).map(Paging::parse).orElse(USUAL),
                Optional.ofNullable(after).filter(key -> !key.isEmpty()));
    }

    private static int parse(String limit) {
        if (!limit.matches("\\d{1,4}") || Integer.parseInt(limit) < 1 || Integer.parseInt(limit) > MOST) {
            throw Refusal.invalidAt("", "limit is a number from 1 to " + MOST);
        }
        return Integer.parseInt(limit);
    }

    /**
     * Returns the requested page of a list whose items have unique keys. Rejects the request if {@code after} is not
     * one of the keys.
     */
    public <T> Page<T> of(List<T> all, Function<T, String> key) {
        int start = after.map(seen -> indexAfter(all, key, seen)).orElse(0);
        int end = Math.min(all.size(), start + limit);
        List<T> items = all.subList(start, end);
        return new Page<>(items, end < all.size() && end > start ? key.apply(all.get(end - 1)) : null);
    }

    private static <T> int indexAfter(List<T> all, Function<T, String> key, String seen) {
        for (int i = 0; i < all.size(); i++) {
            if (key.apply(all.get(i)).equals(seen)) {
                return i + 1;
            }
        }
        throw Refusal.invalidAt(
                "",
                "after: '" + seen + "' is not in this list, or no longer: leave out 'after' to start from the"
                        + " beginning");
    }
}
