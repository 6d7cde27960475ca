package io.convoy.ui.palette;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Where the palette leads. An action leads to its button, which says what will happen: the palette itself changes nothing. */
record Destination(String title, String kind, String address) {

    private static final int LISTED = 12;
    private static final int MOST_WORDS = 6;

    /** Those that have every word, the shortest first: a cluster stands before those whose names go on. */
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
