package io.convoy.engine.cassandra.rows;

import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A non-key column of a compared table, and its position in a row that was read.
 *
 * @param position the index of its value; its write time and TTL follow at the next two indexes
 * @param writeTimeFunction the CQL function that returns its write time; empty if Cassandra has none for this column
 * @param lastWriteWins whether it is a single cell in which the later write wins; false for collections, which have
 *     many cells, and for counters, which are summed
 */
record DataColumn(String name, int position, String writeTimeFunction, boolean lastWriteWins) {

    /** The write time of a missing value, which is earlier than any real one. */
    static final long NEVER_WRITTEN = Long.MIN_VALUE;

    /** The tolerance for TTLs. It covers the clock skew between two nodes and the time between reading two pages. */
    private static final int TTL_TOLERANCE_SECONDS = 60;

    boolean hasWriteTime() {
        return !writeTimeFunction.isEmpty();
    }

    /**
     * Returns how many columns the SELECT statement has for this column: the value, plus write time and TTL if
     * available.
     */
    int selectedColumnCount() {
        return hasWriteTime() ? 3 : 1;
    }

    @Nullable
    ByteBuffer readValue(@Nullable RowValues row) {
        return row == null ? null : row.bytesAt(position);
    }

    /** A counter is the only single cell in which the later write does not win. */
    boolean isCounter() {
        return !lastWriteWins && writeTimeFunction.equals("writetime");
    }

    Optional<Long> readCounter(@Nullable RowValues row) {
        return Optional.ofNullable(readValue(row))
                .filter(value -> isCounter() && value.remaining() == Long.BYTES)
                .map(value -> value.getLong(value.position()));
    }

    long readWriteTime(@Nullable RowValues row) {
        ByteBuffer time = row == null || !hasWriteTime() ? null : row.bytesAt(position + 1);
        return time == null || time.remaining() < Long.BYTES ? NEVER_WRITTEN : time.getLong(time.position());
    }

    private @Nullable ByteBuffer readTtl(@Nullable RowValues row) {
        return row == null || !hasWriteTime() ? null : row.bytesAt(position + 2);
    }

    boolean isEqualIn(@Nullable RowValues left, @Nullable RowValues right) {
        return Objects.equals(readValue(left), readValue(right))
                && readWriteTime(left) == readWriteTime(right)
                && hasSimilarTtl(readTtl(left), readTtl(right));
    }

    /**
     * Returns whether two serialised TTLs are nearly equal. Each is a number of seconds, or a list of such numbers with
     * length prefixes. They are compared as 32-bit integers, each of which may differ by up to {@code
     * TTL_TOLERANCE_SECONDS}.
     */
    private static boolean hasSimilarTtl(@Nullable ByteBuffer left, @Nullable ByteBuffer right) {
        if (left == null || right == null || left.remaining() != right.remaining()) {
            return left == null && right == null;
        }
        for (int i = 0; i + Integer.BYTES <= left.remaining(); i += Integer.BYTES) {
            long difference = (long) left.getInt(left.position() + i) - right.getInt(right.position() + i);
            if (Math.abs(difference) > TTL_TOLERANCE_SECONDS) {
                return false;
            }
        }
        return true;
    }
}
