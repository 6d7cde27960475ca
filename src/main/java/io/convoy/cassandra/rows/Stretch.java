package io.convoy.cassandra.rows;

import io.convoy.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * A range of Murmur3 tokens that does not wrap around the ring.
 *
 * @param after the exclusive start
 * @param until the inclusive end, which is not smaller than the start
 */
public record Stretch(long after, long until) {

    /** One eighth of the ring, so that several parts of a table can be read in parallel. */
    private static final long LONGEST = 1L << 61;

    /** Converts token ranges to as few subranges as possible, none of which is wider than one eighth of the ring. */
    public static List<Stretch> of(Collection<TokenRange> ranges) {
        List<Stretch> joined = new ArrayList<>();
        for (Stretch next : sorted(ranges)) {
            Stretch last = joined.isEmpty() ? next : joined.get(joined.size() - 1);
            if (!joined.isEmpty() && next.after <= last.until) {
                joined.set(joined.size() - 1, new Stretch(last.after, Math.max(last.until, next.until)));
            } else {
                joined.add(next);
            }
        }
        return joined.stream().flatMap(whole -> whole.parts().stream()).toList();
    }

    private static List<Stretch> sorted(Collection<TokenRange> ranges) {
        List<Stretch> stretches = new ArrayList<>();
        for (TokenRange range : ranges) {
            long left = Long.parseLong(range.left());
            long right = Long.parseLong(range.right());
            if (left < right) {
                stretches.add(new Stretch(left, right));
            } else {
                stretches.add(new Stretch(left, Long.MAX_VALUE));
                stretches.add(new Stretch(Long.MIN_VALUE, right));
            }
        }
        stretches.removeIf(stretch -> stretch.after == stretch.until);
        stretches.sort(Comparator.comparingLong(Stretch::after));
        return stretches;
    }

    private List<Stretch> parts() {
        List<Stretch> parts = new ArrayList<>();
        long from = after;
        while (Long.compareUnsigned(until - from, LONGEST) > 0) {
            parts.add(new Stretch(from, from + LONGEST));
            from += LONGEST;
        }
        parts.add(new Stretch(from, until));
        return parts;
    }

    /** Returns the fraction of this subrange that lies before the token. */
    double share(long token) {
        return ((double) token - after) / ((double) until - after);
    }
}
