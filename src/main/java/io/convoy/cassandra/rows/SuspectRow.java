package io.convoy.cassandra.rows;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A row that differed between the two datacenters when it was last read. Writes reach the datacenters at different
 * times, so the row is rechecked.
 *
 * <ol>
 * <li>The row is cleared as soon as both sides are equal, or both have data newer than what one of them lacked at
 * first. A row that is written constantly can therefore still be compared.
 * <li>The row counts as different only if the same mismatch is seen three times, {@link #CONFIRMATION_INTERVAL} apart.
 * A write seen in the first read would have reached the other side by the second unless it was deleted, and such a
 * deletion would have reached the first side by the third.
 * </ol>
 *
 * <p>Only Convoy's own clock is used for these intervals, because clients may write with arbitrary timestamps.
 *
 * @param token the token of the row's partition
 * @param mismatch the signature of the mismatch that is being tracked
 * @param newest the write time of the newest value that one side lacked at first
 * @param since the time of the first read
 * @param lastConfirmedAt the time at which the mismatch was last counted
 * @param confirmations the number of counted reads that showed the same mismatch
 */
record SuspectRow(
        long token,
        @JsonProperty("claim") String mismatch,
        long newest,
        Instant since,
        @JsonProperty("counted") Instant lastConfirmedAt,
        @JsonProperty("looks") int confirmations) {

    /**
     * The time within which a write reaches every live replica. Cassandra itself times a write out after two seconds.
     */
    static final Duration CONFIRMATION_INTERVAL = Duration.ofSeconds(10);

    private static final int REQUIRED_CONFIRMATIONS = 3;
    private static final Duration CONSTANT_CHANGE_THRESHOLD = Duration.ofMinutes(1);

    static SuspectRow of(long token, RowDifference difference, Instant now) {
        return new SuspectRow(
                token, difference.oldestMismatch().signature(), difference.newestWriteTime(), now, now, 1);
    }

    /** Applies the result of a recheck. The result is empty if the row is no longer suspect. */
    Optional<SuspectRow> afterRecheck(Optional<RowDifference> currentDifference, Instant now) {
        return currentDifference
                .filter(difference ->
                        difference.replicatedUpTo() < newest || difference.replicatedUpTo() == DataColumn.NEVER_WRITTEN)
                .map(difference -> withDifference(difference, now));
    }

    private SuspectRow withDifference(RowDifference difference, Instant now) {
        if (!difference.hasMismatch(mismatch)) {
            return new SuspectRow(token, difference.oldestMismatch().signature(), newest, since, now, 1);
        }
        return Duration.between(lastConfirmedAt, now).compareTo(CONFIRMATION_INTERVAL) < 0
                ? this
                : new SuspectRow(token, mismatch, newest, since, now, confirmations + 1);
    }

    /** Returns the name of the differing column, or "the row itself", for messages. */
    String columnName() {
        return mismatch.substring(0, mismatch.lastIndexOf(':'));
    }

    boolean isDifferent() {
        return confirmations >= REQUIRED_CONFIRMATIONS;
    }

    /**
     * Returns whether the mismatch has kept changing for so long that no conclusion is possible. A mismatch that was
     * seen twice does not count, because the third read decides it.
     */
    boolean isConstantlyChanging() {
        return confirmations == 1 && Duration.between(since, lastConfirmedAt).compareTo(CONSTANT_CHANGE_THRESHOLD) >= 0;
    }
}
