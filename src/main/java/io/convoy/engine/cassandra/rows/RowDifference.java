package io.convoy.engine.cassandra.rows;

import io.convoy.common.base.Digest;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The differences between two datacenters' versions of one row at one moment.
 *
 * @param mismatches the values that one datacenter has and the other lacks, oldest write first
 */
record RowDifference(List<ColumnMismatch> mismatches) {

    /**
     * A difference between the two datacenters in one column of a row, or in whether the row exists.
     *
     * @param signature the column name, a colon, and a text that stays the same for as long as the mismatch does
     * @param newerWriteTime the write time of the newer version
     * @param olderWriteTime the write time of the older version. It is {@link DataColumn#NEVER_WRITTEN} if write times
     *     cannot show that the lagging datacenter has caught up. Only equal values then resolve the mismatch.
     */
    record ColumnMismatch(String signature, long newerWriteTime, long olderWriteTime, ValueVersions versions) {}

    RowDifference {
        mismatches = mismatches.stream()
                .sorted(Comparator.comparingLong(ColumnMismatch::newerWriteTime))
                .toList();
    }

    /** Compares the two versions of a row. The result is empty if their values, write times and TTLs are equal. */
    static Optional<RowDifference> of(RowPair pair, List<DataColumn> columns) {
        List<ColumnMismatch> mismatches = new ArrayList<>();
        for (DataColumn column : columns) {
            if (!column.isEqualIn(pair.left(), pair.right())) {
                mismatches.add(describeMismatch(column, pair.left(), pair.right()));
            }
        }
        if (mismatches.isEmpty() && !pair.staticRow() && (pair.left() == null) != (pair.right() == null)) {
            String side = pair.left() == null ? "right" : "left";
            mismatches.add(new ColumnMismatch(
                    "the row itself:" + side,
                    DataColumn.NEVER_WRITTEN,
                    DataColumn.NEVER_WRITTEN,
                    new ValueVersions(
                            pair.left() == null
                                    ? ValueVersions.Relation.ONLY_RIGHT
                                    : ValueVersions.Relation.ONLY_LEFT)));
        }
        return mismatches.isEmpty() ? Optional.empty() : Optional.of(new RowDifference(mismatches));
    }

    private static ColumnMismatch describeMismatch(
            DataColumn column, @Nullable RowValues left, @Nullable RowValues right) {
        long leftWriteTime = column.readWriteTime(left);
        long rightWriteTime = column.readWriteTime(right);
        long newerWriteTime = Math.max(leftWriteTime, rightWriteTime);
        long olderWriteTime = Math.min(leftWriteTime, rightWriteTime);
        if (!column.lastWriteWins() || leftWriteTime == rightWriteTime) {
            String versions = describeVersion(column, left) + "|" + describeVersion(column, right);
            return new ColumnMismatch(
                    column.name() + ":" + Digest.of(versions).brief(),
                    newerWriteTime,
                    DataColumn.NEVER_WRITTEN,
                    ValueVersions.of(column, left, right));
        }
        String side = leftWriteTime < rightWriteTime ? "left" : "right";
        // The first argument is a signature by which a later read recognises the same mismatch. It contains the write
        // time of the outdated value. If one datacenter has no value at all, it contains the write time of the value
        // that this datacenter lacks.
        return new ColumnMismatch(
                column.name() + ":" + side
                        + (olderWriteTime == DataColumn.NEVER_WRITTEN
                                ? " lacks " + newerWriteTime
                                : " has " + olderWriteTime),
                newerWriteTime,
                olderWriteTime,
                ValueVersions.of(column, left, right));
    }

    private static String describeVersion(DataColumn column, @Nullable RowValues row) {
        ByteBuffer value = column.readValue(row);
        if (value == null) {
            return "";
        }
        byte[] bytes = new byte[value.remaining()];
        value.duplicate().get(bytes);
        return Digest.of(bytes).brief() + column.readWriteTime(row);
    }

    boolean hasMismatch(String signature) {
        return mismatches.stream().anyMatch(mismatch -> mismatch.signature().equals(signature));
    }

    ColumnMismatch oldestMismatch() {
        return mismatches.get(0);
    }

    /**
     * Returns the write time up to which this row's writes have reached both datacenters: the oldest write time among
     * the outdated values.
     */
    long replicatedUpTo() {
        return mismatches.stream()
                .mapToLong(ColumnMismatch::olderWriteTime)
                .min()
                .orElseThrow();
    }

    /** Returns the write time of the newest value that only one of the two datacenters has. */
    long newestWriteTime() {
        return mismatches.stream()
                .mapToLong(ColumnMismatch::newerWriteTime)
                .max()
                .orElseThrow();
    }
}
