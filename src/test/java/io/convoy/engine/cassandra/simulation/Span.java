package io.convoy.engine.cassandra.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;

/** The tokens after {@code left} up to {@code right}, which may wrap around the ring. */
record Span(long left, long right) {

    static final Span RING = new Span(0, 0);

    /** Parses the ranges of a rebuild or of a repair. */
    static List<Span> parseAll(String text) {
        List<Span> spans = new ArrayList<>();
        int bracket = text.startsWith("(") ? 1 : 0;
        int start = 0;
        while (start < text.length()) {
            int middle = text.indexOf(bracket == 1 ? ',' : ':', start);
            int comma = text.indexOf(',', middle + 1);
            int end = comma < 0 ? text.length() : comma;
            spans.add(new Span(
                    Long.parseLong(text, start + bracket, middle, 10),
                    Long.parseLong(text, middle + 1, end - bracket, 10)));
            start = end + 1;
        }
        return spans;
    }

    double share() {
        return (right - left) / 0x1p64 + (right - left <= 0 ? 1 : 0);
    }

    /** Returns whether one of a ring's tokens divides this range. */
    boolean crossesAny(NavigableMap<Long, ?> ring) {
        Long next = ring.higherKey(left);
        return Long.compareUnsigned((next == null ? ring.firstKey() : next) - left - 1, right - left - 1) < 0;
    }

    <T> Stream<T> select(NavigableMap<Long, T> byToken) {
        Long first = byToken.higherKey(left);
        if (left < right && (first == null || first > right)) {
            return Stream.empty();
        }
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
