package io.convoy.engine.cassandra.rows;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A row that differed between the two datacenters when it was last read. The cause may be a write that had reached only
 * one of them, so the row is read again until one of two rules decides:
 *
 * <ol>
 * <li>The row is cleared as soon as both datacenters are equal, or the lagging one has caught up with the newest write
 * that it lacked at the first read. A row that is written constantly can therefore still be compared.
 * <li>The row counts as different only if the same mismatch is seen three times, {@link #CONFIRMATION_INTERVAL} apart.
 * Two reads are not enough: the first may catch a write in flight, and the second the deletion of that value in flight.
 * By the third read, the write and the deletion have reached both datacenters.
 * </ol>
 *
 * <p>Only Convoy's own clock is used for these intervals, because clients may write with arbitrary timestamps.
 *
 * @param token the token of the row's partition
 * @param mismatch a text that identifies the tracked mismatch and starts with the column name
 * @param newest the write time of the newest value that one datacenter lacked at the first read
 * @param since the time of the first read
 * @param lastConfirmedAt the time at which the mismatch was last counted
 * @param confirmations the number of counted reads that showed the same mismatch
 * @param versions the direction of the mismatch
 */
record SuspectRow(
        long token,
        @JsonProperty("claim") String mismatch,
        long newest,
        Instant since,
        @JsonProperty("counted") Instant lastConfirmedAt,
        @JsonProperty("looks") int confirmations,

        Optional<ValueVersions> versions) {

    /**
     * The time within which a write is assumed to reach every live replica, and thus the minimum interval between two
     * reads that confirm a mismatch. By default, Cassandra times a write out after two seconds.
     */
    static final Duration CONFIRMATION_INTERVAL = Duration.ofSeconds(10);

    private static final int REQUIRED_CONFIRMATIONS = 3;
    private static final Duration CONSTANT_CHANGE_THRESHOLD = Duration.ofMinutes(1);

    SuspectRow(long token, String mismatch, long newest, Instant since, Instant lastConfirmedAt, int confirmations) {
        this(token, mismatch, newest, since, lastConfirmedAt, confirmations, Optional.empty());
    }

    static SuspectRow of(long token, RowDifference difference, Instant now) {
        RowDifference.ColumnMismatch oldest = difference.oldestMismatch();
        return new SuspectRow(
                token, oldest.signature(), difference.newestWriteTime(), now, now, 1, Optional.of(oldest.versions()));
    }

    /**
     * Returns this row's state after it has been read again in both datacenters. The result is empty if the row is no
     * longer suspect: either it is now equal in both, or the lagging datacenter has received the writes that it lacked
     * at first.
     */
    Optional<SuspectRow> afterRecheck(Optional<RowDifference> currentDifference, Instant now) {
        return currentDifference
                .filter(difference ->
                        difference.replicatedUpTo() < newest || difference.replicatedUpTo() == DataColumn.NEVER_WRITTEN)
                .map(difference -> withDifference(difference, now));
    }

    private SuspectRow withDifference(RowDifference difference, Instant now) {
        if (!difference.hasMismatch(mismatch)) {
            RowDifference.ColumnMismatch oldest = difference.oldestMismatch();
            return new SuspectRow(token, oldest.signature(), newest, since, now, 1, Optional.of(oldest.versions()));
        }
        return Duration.between(lastConfirmedAt, now).compareTo(CONFIRMATION_INTERVAL) < 0
                ? this
                : new SuspectRow(token, mismatch, newest, since, now, confirmations + 1, versions);
    }

    /** Returns the name of the differing column, or "the row itself", for messages. */
    String columnName() {
        return mismatch.substring(0, mismatch.lastIndexOf(':'));
    }

    boolean isDifferent() {
        return confirmations >= REQUIRED_CONFIRMATIONS;
    }

    /**
     * Returns whether the row's mismatch has kept changing for at least a minute, so that a real difference cannot be
     * distinguished from writes in flight. The result is false if the current mismatch has been seen twice, because a
     * third read may confirm it as real.
     */
    boolean isConstantlyChanging() {
        return confirmations == 1 && Duration.between(since, lastConfirmedAt).compareTo(CONSTANT_CHANGE_THRESHOLD) >= 0;
    }
}
