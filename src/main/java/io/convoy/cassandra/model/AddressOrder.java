package io.convoy.cassandra.model;

import java.util.Comparator;
import java.util.regex.Pattern;

/** Comparators that order addresses numerically, so that 10.0.0.9 comes before 10.0.0.10. */
public final class AddressOrder {

    public static final Comparator<String> BY_NUMBER =
            Comparator.comparing(AddressOrder::padded).thenComparing(text -> text);
    public static final Comparator<Member> BY_RACK = Comparator.comparing(Member::datacenter)
            .thenComparing(Member::rack, BY_NUMBER)
            .thenComparing(Member::address, BY_NUMBER);

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private AddressOrder() {}

    private static String padded(String text) {
        return NUMBER.matcher(text)
                .replaceAll(number -> "0".repeat(Math.max(0, 9 - number.group().length())) + number.group());
    }
}
