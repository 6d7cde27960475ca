package io.convoy.cassandra.rows;

import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A non-key column of a compared table, and its position in a row that was read.
 *
 * @param position the index of its value; its write time and TTL follow at the next two indexes
 * @param writeTimeFunction the CQL function that returns its write time; empty if Cassandra has none for this column
 * @param lastWriteWins whether it is a single cell in which the later write wins; false for collections, which have
 *     many cells, and for counters, which are summed
 */
record DataColumn(String name, int place, String clock, boolean single) {

    /** The write time of a missing value, which is earlier than any real one. */
    static final long NEVER = Long.MIN_VALUE;

    /** The tolerance for TTLs. It covers the clock skew between two nodes and the time between reading two pages. */
    private static final int TTL_SECONDS = 60;

    boolean timed() {
        return !clock.isEmpty();
    }

    /**
     * Returns how many columns the SELECT statement has for this column: the value, plus write time and TTL if
     * available.
     */
    int width() {
        return timed() ? 3 : 1;
    }

    @Nullable
    ByteBuffer value(@Nullable RowValues row) {
        return row == null ? null : row.at(place);
    }

    long written(@Nullable RowValues row) {
        ByteBuffer time = row == null || !timed() ? null : row.at(place + 1);
        return time == null || time.remaining() < Long.BYTES ? NEVER : time.getLong(time.position());
    }

    private @Nullable ByteBuffer ttl(@Nullable RowValues row) {
        return row == null || !timed() ? null : row.at(place + 2);
    }

    boolean isSame(@Nullable RowValues one, @Nullable RowValues other) {
        return Objects.equals(value(one), value(other))
                && written(one) == written(other)
                && expiresAlike(ttl(one), ttl(other));
    }

    /**
     * Compares two serialised TTLs, each either a number of seconds or a list of such numbers with length prefixes.
     * Every 32-bit word may differ by the tolerance.
     */
    private static boolean expiresAlike(@Nullable ByteBuffer one, @Nullable ByteBuffer other) {
        if (one == null || other == null || one.remaining() != other.remaining()) {
            return one == null && other == null;
        }
        for (int i = 0; i + Integer.BYTES <= one.remaining(); i += Integer.BYTES) {
            long apart = (long) one.getInt(one.position() + i) - other.getInt(other.position() + i);
            if (Math.abs(apart) > TTL_SECONDS) {
                return false;
            }
        }
        return true;
    }
}
