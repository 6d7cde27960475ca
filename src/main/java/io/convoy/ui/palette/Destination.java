package io.convoy.ui.palette;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * An entry of the command palette. The entry for an action only links to the action's button, so the palette itself
 * changes nothing.
 */
record Destination(String title, String kind, String address) {

    private static final int LISTED = 12;
    private static final int MOST_WORDS = 6;

    /**
     * Returns the entries that contain every word of the query. Shorter titles come first, so that an exact cluster
     * name precedes longer names.
     */
    static List<Destination> matching(Stream<Destination> all, String text) {
        List<String> words = Arrays.stream(text.strip().toLowerCase(Locale.ROOT).split("\\s+"))
                .limit(MOST_WORDS)
                .toList();
        Stream<Destination> found = text.isBlank()
                ? all
                : all.filter(one -> one.has(words)).sorted(Comparator.comparingInt(one -> one.title.length()));
        return found.limit(LISTED).toList();
    }

    private boolean has(List<String> words) {
        String text = (title + " " + kind).toLowerCase(Locale.ROOT);
        return words.stream().allMatch(text::contains);
    }
}
