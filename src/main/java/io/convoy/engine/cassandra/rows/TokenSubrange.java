package io.convoy.engine.cassandra.rows;

import io.convoy.engine.cassandra.model.TokenRange;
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
public record TokenSubrange(long after, long until) {

    /** One eighth of the ring, so that several parts of a table can be read in parallel. */
    private static final long MAX_WIDTH = 1L << 61;

    public static final List<TokenSubrange> WHOLE_RING =
            List.copyOf(new TokenSubrange(Long.MIN_VALUE, Long.MAX_VALUE).splitToWidth(MAX_WIDTH));

    /** Converts token ranges to as few subranges as possible, none of which is wider than one eighth of the ring. */
    public static List<TokenSubrange> of(Collection<TokenRange> ranges) {
        List<TokenSubrange> merged = new ArrayList<>();
        for (TokenSubrange next : toSortedSubranges(ranges)) {
            TokenSubrange last = merged.isEmpty() ? next : merged.get(merged.size() - 1);
            if (!merged.isEmpty() && next.after <= last.until) {
                merged.set(merged.size() - 1, new TokenSubrange(last.after, Math.max(last.until, next.until)));
            } else {
                merged.add(next);
            }
        }
        return merged.stream()
                .flatMap(subrange -> subrange.splitToWidth(MAX_WIDTH).stream())
                .toList();
    }

    private static List<TokenSubrange> toSortedSubranges(Collection<TokenRange> ranges) {
        List<TokenSubrange> subranges = new ArrayList<>();
        for (TokenRange range : ranges) {
            long left = Long.parseLong(range.left());
            long right = Long.parseLong(range.right());
            if (left < right) {
                subranges.add(new TokenSubrange(left, right));
            } else {
                subranges.add(new TokenSubrange(left, Long.MAX_VALUE));
                subranges.add(new TokenSubrange(Long.MIN_VALUE, right));
            }
        }
        subranges.removeIf(subrange -> subrange.after == subrange.until);
        subranges.sort(Comparator.comparingLong(TokenSubrange::after));
        return subranges;
    }

    private List<TokenSubrange> splitToWidth(long width) {
        List<TokenSubrange> parts = new ArrayList<>();
        long start = after;
        while (Long.compareUnsigned(until - start, width) > 0) {
            parts.add(new TokenSubrange(start, start + width));
            start += width;
        }
        parts.add(new TokenSubrange(start, until));
        return parts;
    }

    /** Returns the first part of a subrange that {@link #of} has created. */
    public TokenSubrange takePercent(int percent) {
        return new TokenSubrange(after, until - (until - after) / 100 * (100 - percent));
    }

    /** Returns the fraction of this subrange that lies before the token. */
    double fractionBefore(long token) {
        return ((double) token - after) / ((double) until - after);
    }
}
