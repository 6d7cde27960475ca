package io.convoy.engine.cassandra.streams;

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
final class RangeSetCodec {

    private static final String DELTA_SEPARATOR = "+";
    private static final int DELTA_RADIX = 36;

    private RangeSetCodec() {}

    static String encode(BitSet ranges) {
        int bitmapLength = 2 * ((ranges.length() + Byte.SIZE - 1) / Byte.SIZE);
        // The alternative encoding, a list of differences between indexes, takes at least two characters for each
        // range. If the bitmap is no longer than that, the list need not be built.
        if (2 * ranges.cardinality() >= bitmapLength) {
            return encodeBitmap(ranges);
        }
        String deltas = ranges.stream()
                .mapToObj(range -> Integer.toString(range - ranges.previousSetBit(range - 1), DELTA_RADIX))
                .collect(Collectors.joining(DELTA_SEPARATOR, DELTA_SEPARATOR, ""));
        return deltas.length() < bitmapLength ? deltas : encodeBitmap(ranges);
    }

    private static String encodeBitmap(BitSet ranges) {
        return HexFormat.of().formatHex(ranges.toByteArray());
    }

    static BitSet decode(String text) {
        if (!text.startsWith(DELTA_SEPARATOR)) {
            return BitSet.valueOf(HexFormat.of().parseHex(text));
        }
        BitSet ranges = new BitSet();
        int index = -1;
        for (String delta : text.substring(1).split("\\+", -1)) {
            index += Integer.parseInt(delta, DELTA_RADIX);
            ranges.set(index);
        }
        return ranges;
    }
}
