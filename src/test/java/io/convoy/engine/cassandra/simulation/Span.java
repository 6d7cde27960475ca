package io.convoy.engine.cassandra.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.StringTokenizer;
import java.util.stream.Stream;

/** The tokens after {@code left} up to {@code right}, which may wrap around the ring. */
record Span(long left, long right) {

    static final Span RING = new Span(0, 0);

    /** Parses the ranges of a rebuild or of a repair. */
    static List<Span> parseAll(String text) {
        StringTokenizer tokens = new StringTokenizer(text, "(,]:");
        List<Span> spans = new ArrayList<>();
        while (tokens.hasMoreTokens()) {
            spans.add(new Span(Long.parseLong(tokens.nextToken()), Long.parseLong(tokens.nextToken())));
        }
        return spans;
    }

    double share() {
        return (right - left) / 0x1p64 + (right - left <= 0 ? 1 : 0);
    }

    <T> Stream<T> select(NavigableMap<Long, T> byToken) {
        // A stream of a sub-map would first count it.
        List<T> selected = new ArrayList<>(byToken.subMap(left, false, left < right ? right : Long.MAX_VALUE, true)
                .values());
        if (left >= right) {
            selected.addAll(byToken.headMap(right, true).values());
        }
        return selected.stream();
    }

    /** Serialises the range as in {@code system.available_ranges_v2}. */
    ByteBuffer toBlob() {
        return ByteBuffer.allocate(28)
                .putInt(0)
                .putInt(8)
                .putLong(left)
                .putInt(8)
                .putLong(right)
                .flip();
    }

    @Override
    public String toString() {
        return "(" + left + "," + right + "]";
    }
}
