package io.convoy.cassandra.streams;

import java.util.BitSet;
import java.util.HexFormat;
import java.util.stream.Collectors;

/**
 * Encodes a set of range indexes as compact text, because such sets are stored at every poll for each keyspace and pair
 * of nodes.
 *
 * <p>Two nodes of a large ring share only a few of its thousands of ranges, so a sparse set is written as the
 * differences between successive indexes. A dense set is written as a hexadecimal bitmap.
 */
final class RangeBits {

    private static final String COUNTED = "+";
    private static final int DIGITS = 36;

    private RangeBits() {}

    static String write(BitSet ranges) {
        String bits = HexFormat.of().formatHex(ranges.toByteArray());
        // The delta encoding needs at least two characters for each range.
        if (2 * ranges.cardinality() >= bits.length()) {
            return bits;
        }
        String counted = ranges.stream()
                .mapToObj(range -> Integer.toString(range - ranges.previousSetBit(range - 1), DIGITS))
                .collect(Collectors.joining(COUNTED, COUNTED, ""));
        return counted.length() < bits.length() ? counted : bits;
    }

    static BitSet read(String text) {
        if (!text.startsWith(COUNTED)) {
            return BitSet.valueOf(HexFormat.of().parseHex(text));
        }
        BitSet ranges = new BitSet();
        int last = -1;
        for (String step : text.substring(1).split("\\+", -1)) {
            last += Integer.parseInt(step, DIGITS);
            ranges.set(last);
        }
        return ranges;
    }
}
