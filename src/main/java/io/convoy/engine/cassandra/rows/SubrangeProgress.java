package io.convoy.engine.cassandra.rows;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
public record SubrangeProgress(
        long token,
        Optional<RowKey> last,
        long rows,
        boolean ended,
        int failures,
        @JsonProperty("trouble") String lastFailure,
        Map<RowKey, SuspectRow> suspects) {

    /**
     * The number of suspect rows (rows that differed between the datacenters when last read) at which the scan pauses
     * until later reads clear some of them.
     */
    static final int MAX_SUSPECTS = 50;

    /**
     * The total number of differing rows at which the scan pauses. Unlike {@link #MAX_SUSPECTS}, this limit also counts
     * rows that clients change constantly, because every poll has to read those again too.
     */
    static final int MAX_CHANGING_ROWS = 500;

    private static final int MAX_FAILURES = 8;

    public SubrangeProgress {
        suspects = Collections.unmodifiableMap(new TreeMap<>(suspects));
    }

    public static SubrangeProgress notStarted() {
        return new SubrangeProgress(Long.MIN_VALUE, Optional.empty(), 0, false, 0, "", Map.of());
    }

    SubrangeProgress withSuspects(Map<RowKey, SuspectRow> newSuspects) {
        return new SubrangeProgress(token, last, rows, ended, failures, lastFailure, newSuspects);
    }

    /** Returns this progress with one more failed read. */
    public SubrangeProgress withFailure(String reason) {
        return new SubrangeProgress(token, last, rows, ended, failures + 1, reason, suspects);
    }

    /** Resets the failure count, after a successful read or before the step is retried. */
    public SubrangeProgress withoutFailures() {
        return new SubrangeProgress(token, last, rows, ended, 0, "", suspects);
    }

    boolean isFull() {
        return remainingSuspectCapacity() <= 0;
    }

    /** Returns how many more differing rows the scan may collect for rechecking before it has to pause. */
    int remainingSuspectCapacity() {
        int changingRows = (int) suspects.values().stream()
                .filter(SuspectRow::isConstantlyChanging)
                .count();
        return Math.min(MAX_SUSPECTS - suspects.size() + changingRows, MAX_CHANGING_ROWS - suspects.size());
    }

    public boolean isEqual() {
        return ended && suspects.isEmpty();
    }

    public boolean isUnreadable() {
        return failures >= MAX_FAILURES;
    }

    /**
     * Returns whether further polls would learn nothing new about this subrange, unless an operator repairs its rows or
     * the clients stop writing to them. This is the case if the subrange is unreadable. It is also the case if the scan
     * can go no further and each mismatching row has been classified as different or as constantly changing.
     */
    public boolean isAtRest() {
        boolean allSuspectsClassified =
                suspects.values().stream().allMatch(suspect -> suspect.isDifferent() || suspect.isConstantlyChanging());
        return isUnreadable() || (allSuspectsClassified && (ended || isFull()));
    }

    /** Describes the rows whose mismatch between the named datacenters has lasted too long for a write in flight. */
    public List<String> describeDifferences(String left, String right) {
        return suspects.entrySet().stream()
                .filter(row -> row.getValue().isDifferent())
                .map(row -> "0x" + row.getKey() + " (" + row.getValue().columnName()
                        + row.getValue()
                                .versions()
                                .map(versions -> ": " + versions.describe(left, right))
                                .orElse("") + ")")
                .toList();
    }

    public double fractionDone(TokenSubrange subrange) {
        return ended ? 1 : last.isEmpty() ? 0 : subrange.fractionBefore(token);
    }

    public long countRowsOnlyOnRight() {
        return suspects.values().stream()
                .filter(row -> row.isDifferent()
                        && row.versions().filter(ValueVersions::isOnlyRight).isPresent())
                .count();
    }
}
