package io.convoy.common.base;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An amount of data in bytes, written as in {@code 12TiB} (B, KiB, MiB, GiB, TiB, PiB). */
public record ByteSize(long bytes) implements Comparable<ByteSize> {

    private static final Pattern FORMAT = Pattern.compile("(\\d+(?:\\.\\d+)?)\\s*(B|KiB|MiB|GiB|TiB|PiB)");
    private static final String[] UNITS = {"B", "KiB", "MiB", "GiB", "TiB", "PiB"};

    public ByteSize {
        if (bytes < 0) {
            throw new IllegalArgumentException("A size is not negative: " + bytes);
        }
    }

    /**
     * Parses a size such as {@code 1.5GiB}.
     *
     * @throws IllegalArgumentException if the text is invalid; the message describes the accepted format
     */
    public static ByteSize parse(String text) {
        Matcher matcher = FORMAT.matcher(text.strip());
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a size: write a number and B, KiB, MiB, GiB, TiB or PiB, as in 12TiB");
        }
        double amount = Double.parseDouble(matcher.group(1));
        for (String unit : UNITS) {
            if (unit.equals(matcher.group(2))) {
                return new ByteSize(Math.round(amount));
            }
            amount *= 1024;
        }
        throw new IllegalStateException("Every unit of the pattern is in the list");
    }

    /**
     * Formats the size without rounding, so that parsing the text gives the same value. It falls back to bytes if the
     * short form would round.
     */
    public String toExactString() {
        return parse(toString()).equals(this) ? toString() : bytes + "B";
    }

    /** Returns this size, unless it is a rate per second that would stop a copy or that servers cannot be set to. */
    public ByteSize requireValidThrottle() {
        if (bytes < 1L << 10 || bytes > 100L << 30) {
            throw new IllegalArgumentException("A throttle is between 1KiB and 100GiB a second, not " + this);
        }
        return this;
    }

    public ByteSize plus(ByteSize other) {
        return new ByteSize(bytes + other.bytes);
    }

    /** Returns the smallest power of two that is at least this size. */
    public ByteSize roundUpToPowerOfTwo() {
        return bytes <= 1 ? this : new ByteSize(Long.highestOneBit(bytes - 1) << 1);
    }

    /** Returns the largest power of two that is at most this size. */
    public ByteSize roundDownToPowerOfTwo() {
        return new ByteSize(Long.highestOneBit(bytes));
    }

    @Override
    public int compareTo(ByteSize other) {
        return Long.compare(bytes, other.bytes);
    }

    /** Formats the size in the largest fitting unit with at most one decimal, for example {@code 1.5GiB}. */
    @Override
    public String toString() {
        double amount = bytes;
        int unit = 0;
        while (amount >= 1024 && unit < UNITS.length - 1) {
            amount /= 1024;
            unit++;
        }
        return amount == Math.rint(amount)
                ? (long) amount + UNITS[unit]
                : String.format(Locale.ROOT, "%.1f%s", amount, UNITS[unit]);
    }

    /** Returns the exact size, in whole GiB if possible, as disks are ordered. */
    public String toDiskString() {
        return bytes % (1L << 30) == 0 ? (bytes >> 30) + "GiB" : toExactString();
    }
}
