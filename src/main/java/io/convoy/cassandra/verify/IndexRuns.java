package io.convoy.cassandra.verify;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Encodes a bit set as the alternating lengths of its runs of clear and set bits. It stores which of thousands of
 * repair commands have completed. They complete roughly in order, so the text stays short.
 */
final class IndexRuns {

    private static final int DIGITS = 36;

    private IndexRuns() {}

    static String write(BitSet set) {
        List<String> lengths = new ArrayList<>();
        int at = 0;
        while (at < set.length()) {
            int begin = set.nextSetBit(at);
            int end = set.nextClearBit(begin);
            lengths.add(Integer.toString(begin - at, DIGITS));
            lengths.add(Integer.toString(end - begin, DIGITS));
            at = end;
        }
        return String.join(" ", lengths);
    }

    static BitSet read(String text) {
        BitSet set = new BitSet();
        int at = 0;
        boolean isSet = false;
        for (String length : text.isEmpty() ? new String[0] : text.split(" ", -1)) {
            int end = at + Integer.parseInt(length, DIGITS);
            set.set(at, end, isSet);
            at = end;
            isSet = !isSet;
        }
        return set;
    }
}
