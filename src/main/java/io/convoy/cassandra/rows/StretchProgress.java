package io.convoy.cassandra.rows;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The progress of the row comparison in one token subrange.
 *
 * @param token the token of the partition being compared
 * @param last the row after which the scan resumes; empty at the start
 * @param rows the number of rows read
 * @param ended whether the scan has reached the end of the subrange
 * @param failures the number of consecutive failed reads
 * @param lastFailure the reason for the latest failed read
 * @param suspects the rows that differed when they were last read
 */
public record StretchProgress(
        long token,
        Optional<RowKey> last,
        long rows,
        boolean ended,
        int failures,
        String trouble,
        Map<RowKey, Suspect> suspects) {

    /** The number of suspect rows at which the scan pauses until they are resolved. */
    static final int MOST_SUSPECTS = 50;

    /**
     * The limit on all suspect rows. Constantly changing rows do not count towards {@link #MAX_SUSPECTS}, but every
     * poll must read them again.
     */
    static final int MOST_RESTLESS = 500;

    private static final int MOST_FAILURES = 8;

    public StretchProgress {
        suspects = Collections.unmodifiableMap(new TreeMap<>(suspects));
    }

    public static StretchProgress notBegun() {
        return new StretchProgress(Long.MIN_VALUE, Optional.empty(), 0, false, 0, "", Map.of());
    }

    StretchProgress with(Map<RowKey, Suspect> present) {
        return new StretchProgress(token, last, rows, ended, failures, trouble, present);
    }

    /** Returns this progress with one more failed read. */
    public StretchProgress failed(String why) {
        return new StretchProgress(token, last, rows, ended, failures + 1, why, suspects);
    }

    /** Resets the failure count, after a successful read or before the step is retried. */
    public StretchProgress triedAnew() {
        return new StretchProgress(token, last, rows, ended, 0, "", suspects);
    }

    boolean isFull() {
        return room() <= 0;
    }

    /** Returns how many more suspect rows the scan may add. */
    int room() {
        int restless =
                (int) suspects.values().stream().filter(Suspect::isRestless).count();
        return Math.min(MOST_SUSPECTS - suspects.size() + restless, MOST_RESTLESS - suspects.size());
    }

    public boolean isEqual() {
        return ended && suspects.isEmpty();
    }

    public boolean isUnreadable() {
        return failures >= MOST_FAILURES;
    }

    /**
     * Returns whether further polls can learn nothing new, unless an operator repairs the rows or the clients stop
     * writing to them.
     */
    public boolean isAtRest() {
        boolean isToldSoFar = suspects.values().stream().allMatch(one -> one.isDifferent() || one.isRestless());
        return isUnreadable() || (isToldSoFar && (ended || isFull()));
    }

    /** Returns whether the scan of the subrange has not started. */
    public boolean isUntouched() {
        return equals(notBegun());
    }

    /** Returns the tokens of the partitions that have confirmed differences. */
    public Stream<Long> differentTokens() {
        return suspects.values().stream()
                .filter(Suspect::isDifferent)
                .map(Suspect::token)
                .distinct();
    }

    /** Returns the keys of the rows that are confirmed to differ, independently of ongoing writes. */
    public List<String> different() {
        return keys(true);
    }

    /** Returns the keys of the rows that change too often to determine whether they differ. */
    public List<String> restless() {
        return keys(false);
    }

    private List<String> keys(boolean different) {
        return suspects.entrySet().stream()
                .filter(row -> different
                        ? row.getValue().isDifferent()
                        : row.getValue().isRestless())
                .map(row -> "0x" + row.getKey() + " (" + row.getValue().subject() + ")")
                .toList();
    }

    public double share(Stretch stretch) {
        return ended ? 1 : last.isEmpty() ? 0 : stretch.share(token);
    }
}
