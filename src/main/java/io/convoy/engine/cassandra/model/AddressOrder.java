package io.convoy.engine.cassandra.model;

import java.util.Comparator;

/** Comparators that order addresses numerically, so that 10.0.0.9 comes before 10.0.0.10. */
public final class AddressOrder {

    public static final Comparator<String> BY_NUMBER =
            Comparator.comparing(AddressOrder::padNumbers).thenComparing(text -> text);
    public static final Comparator<RingMember> BY_RACK = Comparator.comparing(RingMember::datacenter)
            .thenComparing(RingMember::rack, BY_NUMBER)
            .thenComparing(RingMember::address, BY_NUMBER);

    private static final int DIGITS = 9;

    private AddressOrder() {}

    /** Pads each number in the text with zeros to nine digits, so that alphabetical order equals numerical order. */
    private static String padNumbers(String text) {
        StringBuilder padded = new StringBuilder();
        int start = 0;
        for (int end = 0; end <= text.length(); end++) {
            if (end == text.length() || text.charAt(end) < '0' || text.charAt(end) > '9') {
                padded.append("0".repeat(end == start ? 0 : Math.max(0, DIGITS - (end - start))))
                        .append(text, start, Math.min(end + 1, text.length()));
                start = end + 1;
            }
        }
        return padded.toString();
    }
}
