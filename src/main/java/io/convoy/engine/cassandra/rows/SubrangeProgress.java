package io.convoy.engine.cassandra.rows;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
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
 * @param tombstoneLimit whether the replicas refuse to scan on, because too many tombstones follow
 */
public record SubrangeProgress(
        long token,
        Optional<RowKey> last,
        long rows,
        boolean ended,
        int failures,
        @JsonProperty("trouble") String lastFailure,
        Map<RowKey, SuspectRow> suspects,
        Optional<Boolean> tombstoneLimit) {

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
    private static final int LASTING_FAILURES = MAX_FAILURES + 2;

    /** With this many pieces, at most 16 aborted scans narrow a subrange down to one token. */
    private static final int PIECES_PER_SPLIT = 16;

    public SubrangeProgress {
        suspects = Collections.unmodifiableMap(new TreeMap<>(suspects));
    }

    SubrangeProgress(
            long token,
            Optional<RowKey> last,
            long rows,
            boolean ended,
            int failures,
            String lastFailure,
            Map<RowKey, SuspectRow> suspects) {
        this(token, last, rows, ended, failures, lastFailure, suspects, Optional.empty());
    }

    public static SubrangeProgress notStarted() {
        return new SubrangeProgress(Long.MIN_VALUE, Optional.empty(), 0, false, 0, "", Map.of());
    }

    SubrangeProgress withSuspects(Map<RowKey, SuspectRow> newSuspects) {
        return new SubrangeProgress(token, last, rows, ended, failures, lastFailure, newSuspects, tombstoneLimit);
    }

    /** Returns this progress with one more failed read. */
    public SubrangeProgress withFailure(String reason) {
        return new SubrangeProgress(token, last, rows, ended, failures + 1, reason, suspects, tombstoneLimit);
    }

    /** Resets the failure count, after a successful read or before the step is retried. */
    public SubrangeProgress withoutFailures() {
        return new SubrangeProgress(token, last, rows, ended, 0, "", suspects, tombstoneLimit);
    }

    SubrangeProgress withTombstoneLimit() {
        return new SubrangeProgress(token, last, rows, ended, failures, lastFailure, suspects, Optional.of(true));
    }

    public boolean hasHitTombstoneLimit() {
        return tombstoneLimit.orElse(false);
    }

    /** Returns the tokens that the scan has not finished, including that of its current partition. */
    public TokenSubrange findUnread(TokenSubrange subrange) {
        return last.isPresent() ? new TokenSubrange(token - 1, subrange.until()) : subrange;
    }

    /** Returns a range that contains every row that has not proved equal. */
    public TokenSubrange findUncompared(TokenSubrange subrange) {
        long start = suspects.values().stream()
                .map(row -> row.token() - 1)
                .reduce(findUnread(subrange).after(), Math::min);
        return new TokenSubrange(start, subrange.until());
    }

    /** Splits the subrange into pieces that cover it. The first keeps what has been read, and ends with that partition. */
    public Map<TokenSubrange, SubrangeProgress> split(TokenSubrange subrange) {
        Map<TokenSubrange, SubrangeProgress> pieces = new LinkedHashMap<>();
        long start = last.isPresent() ? token : subrange.after();
        if (last.isPresent()) {
            Map<RowKey, SuspectRow> own = new TreeMap<>(suspects);
            own.values().removeIf(row -> row.token() > token);
            pieces.put(
                    new TokenSubrange(subrange.after(), token),
                    new SubrangeProgress(token, last, rows, false, 0, "", own));
        }
        new TokenSubrange(start, subrange.until())
                .split(PIECES_PER_SPLIT)
                .forEach(piece -> pieces.put(piece, notStarted()));
        return pieces;
    }

    /** Ends the scan, because the unread tokens have been proven without it. */
    public SubrangeProgress withRestProven() {
        return new SubrangeProgress(token, Optional.empty(), rows, true, 0, "", suspects);
    }

    /** Marks the subrange as one that {@linkplain #staysUnreadable stays unreadable}. It is scanned again later. */
    public SubrangeProgress withLastingFailure(String reason) {
        return new SubrangeProgress(token, last, rows, ended, LASTING_FAILURES, reason, suspects);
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

    /** Returns whether the scan of the subrange has not started. */
    public boolean isUntouched() {
        return equals(notStarted());
    }

    /** Returns the tokens of the partitions that have confirmed differences. */
    public Stream<Long> differentTokens() {
        return suspects.values().stream()
                .filter(SuspectRow::isDifferent)
                .map(SuspectRow::token)
                .distinct();
    }

    /**
     * Returns the keys of the rows whose mismatch between the datacenters has lasted too long to be explained by a
     * write in flight.
     */
    public List<String> differingKeys() {
        return describeKeys(SuspectRow::isDifferent, row -> "");
    }

    /** Like {@link #differingKeys}, with the direction of each difference between the named datacenters. */
    public List<String> describeDifferences(String left, String right) {
        return describeKeys(SuspectRow::isDifferent, row -> row.versions()
                .map(versions -> ": " + versions.describe(left, right))
                .orElse(""));
    }

    /** Returns the keys of the rows that change too often to determine whether they differ. */
    public List<String> constantlyChangingKeys() {
        return describeKeys(SuspectRow::isConstantlyChanging, row -> "");
    }

    private List<String> describeKeys(Predicate<SuspectRow> selection, Function<SuspectRow, String> detail) {
        return suspects.entrySet().stream()
                .filter(row -> selection.test(row.getValue()))
                .map(row ->
                        "0x" + row.getKey() + " (" + row.getValue().columnName() + detail.apply(row.getValue()) + ")")
                .toList();
    }

    public double fractionDone(TokenSubrange subrange) {
        return ended ? 1 : last.isEmpty() ? 0 : subrange.fractionBefore(token);
    }

    /** Returns the token of each differing row whose partition has, or has not, had all its repairs. */
    public Stream<Long> listDifferingRowTokens(boolean wasReconciled) {
        return suspects.values().stream()
                .filter(row ->
                        row.isDifferent() && (row.wasReconciled() && !row.hasSecondRepairLeft()) == wasReconciled)
                .map(SuspectRow::token);
    }

    /** Returns the tokens of the differing rows of which the right datacenter may have something that the left lacks. */
    public Stream<Long> listTokensWhereRightMayLead() {
        return suspects.values().stream()
                .filter(row -> row.versions().filter(ValueVersions::isLeftAhead).isEmpty())
                .map(SuspectRow::token);
    }

    /** Lists the tokens of the differing values that are known to have been written before the time. */
    public Stream<Long> listTokensWrittenBefore(Instant time) {
        long micros = TimeUnit.MILLISECONDS.toMicros(time.toEpochMilli());
        return suspects.values().stream()
                .filter(row -> row.newest() != DataColumn.NEVER_WRITTEN && row.newest() < micros)
                .map(SuspectRow::token);
    }

    public Stream<Long> listTokensForSecondRepair() {
        return suspects.values().stream()
                .filter(SuspectRow::hasSecondRepairLeft)
                .map(SuspectRow::token);
    }

    public SubrangeProgress afterReconciliation(Set<Long> tokens, Set<Long> repairedAcross) {
        Map<RowKey, SuspectRow> updated = new TreeMap<>(suspects);
        updated.replaceAll((key, row) -> row.isDifferent() && tokens.contains(row.token())
                ? row.afterReconciliation(repairedAcross.contains(row.token()))
                : row);
        return withSuspects(updated);
    }

    /** Counts the rows that the first read after the repair of their partitions has found equal. */
    public long countReconciledSince(SubrangeProgress before) {
        return before.suspects.entrySet().stream()
                .filter(row -> row.getValue().wasReconciled() && !row.getValue().isDifferent())
                .filter(row -> !suspects.containsKey(row.getKey()))
                .count();
    }

    /** Returns whether the subrange has stayed unreadable in two further attempts. */
    public boolean staysUnreadable() {
        return failures >= LASTING_FAILURES;
    }
}
