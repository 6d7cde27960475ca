package io.convoy.cassandra.rows;

import io.convoy.base.Digest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two datacenters' versions of one row at one moment.
 *
 * @param mismatches the values that one side has and the other lacks, oldest write first
 */
record RowDifference(List<Claim> claims) {

    /**
     * A column, or the existence of the row itself, in which the two sides differ.
     *
     * @param signature the column name, a colon, and a text that stays the same for as long as the mismatch does
     * @param newerWriteTime the write time of the newer version
     * @param olderWriteTime the write time of the older version; {@link DataColumn#NEVER_WRITTEN} if only equality can
     *     resolve the mismatch
     */
    record Claim(String text, long ahead, long behind) {}

    RowDifference {
        claims = claims.stream().sorted(Comparator.comparingLong(Claim::ahead)).toList();
    }

    /** Compares the two versions of a row. The result is empty if their values, write times and TTLs are equal. */
    static Optional<RowDifference> of(RowPair pair, List<DataColumn> columns) {
        List<Claim> claims = new ArrayList<>();
        for (DataColumn column : columns) {
            if (!column.isSame(pair.left(), pair.right())) {
                claims.add(claim(column, pair.left(), pair.right()));
            }
        }
        if (claims.isEmpty() && !pair.shared() && (pair.left() == null) != (pair.right() == null)) {
            String side = pair.left() == null ? "right" : "left";
            claims.add(new Claim("the row itself:" + side, DataColumn.NEVER, DataColumn.NEVER));
        }
        return claims.isEmpty() ? Optional.empty() : Optional.of(new RowDifference(claims));
    }

    private static Claim claim(DataColumn column, @Nullable RowValues left, @Nullable RowValues right) {
        long one = column.written(left);
        long other = column.written(right);
        long ahead = Math.max(one, other);
        long behind = Math.min(one, other);
        if (!column.single() || one == other) {
            String versions = version(column, left) + "|" + version(column, right);
            return new Claim(column.name() + ":" + Digest.of(versions).brief(), ahead, DataColumn.NEVER);
        }
        String side = one < other ? "left" : "right";
        // If the lagging side has no value, it may have received a deletion. The signature then depends on the other
        // side's write time.
        return new Claim(
                column.name() + ":" + side + (behind == DataColumn.NEVER ? " lacks " + ahead : " has " + behind),
                ahead,
                behind);
    }

    private static String version(DataColumn column, @Nullable RowValues row) {
        ByteBuffer value = column.value(row);
        if (value == null) {
            return "";
        }
        byte[] bytes = new byte[value.remaining()];
        value.duplicate().get(bytes);
        return Digest.of(bytes).brief() + column.written(row);
    }

    boolean has(String claim) {
        return claims.stream().anyMatch(one -> one.text().equals(claim));
    }

    Claim oldest() {
        return claims.get(0);
    }

    /** Returns the write time up to which all writes have reached both sides. */
    long arrivedUntil() {
        return claims.stream().mapToLong(Claim::behind).min().orElseThrow();
    }

    /** Returns the write time of the newest value that one side lacks. */
    long newest() {
        return claims.stream().mapToLong(Claim::ahead).max().orElseThrow();
    }
}
