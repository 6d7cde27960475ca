package io.convoy.cassandra.rows;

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
record Suspect(long token, String claim, long newest, Instant since, Instant counted, int looks) {

    /**
     * The time within which a write reaches every live replica. Cassandra itself times a write out after two seconds.
     */
    static final Duration SETTLED = Duration.ofSeconds(10);

    private static final int ENOUGH = 3;
    private static final Duration LONG = Duration.ofMinutes(1);

    static Suspect of(long token, RowDifference seen, Instant now) {
        return new Suspect(token, seen.oldest().text(), seen.newest(), now, now, 1);
    }

    /** Applies the result of a recheck. The result is empty if the row is no longer suspect. */
    Optional<Suspect> after(Optional<RowDifference> seen, Instant now) {
        return seen.filter(difference ->
                        difference.arrivedUntil() < newest || difference.arrivedUntil() == DataColumn.NEVER)
                .map(difference -> still(difference, now));
    }

    private Suspect still(RowDifference difference, Instant now) {
        if (!difference.has(claim)) {
            return new Suspect(token, difference.oldest().text(), newest, since, now, 1);
        }
        return Duration.between(counted, now).compareTo(SETTLED) < 0
                ? this
                : new Suspect(token, claim, newest, since, now, looks + 1);
    }

    /** Returns the name of the differing column, or "the row itself", for messages. */
    String subject() {
        return claim.substring(0, claim.lastIndexOf(':'));
    }

    boolean isDifferent() {
        return looks >= ENOUGH;
    }

    /**
     * Returns whether the mismatch has kept changing for so long that no conclusion is possible. A mismatch that was
     * seen twice does not count, because the third read decides it.
     */
    boolean isRestless() {
        return looks == 1 && Duration.between(since, counted).compareTo(LONG) >= 0;
    }
}
