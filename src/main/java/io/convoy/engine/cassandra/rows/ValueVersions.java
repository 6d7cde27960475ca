package io.convoy.engine.cassandra.rows;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How the two datacenters' versions of a differing value relate.
 *
 * @param leftCount the value of a counter; no other value is ever stored or shown
 */
record ValueVersions(Relation relation, Optional<Long> leftCount, Optional<Long> rightCount) {

    enum Relation {
        ONLY_LEFT,
        ONLY_RIGHT,
        LEFT_NEWER,
        RIGHT_NEWER,
        /** The write times are equal or unknown. */
        UNORDERED
    }

    ValueVersions(Relation relation) {
        this(relation, Optional.empty(), Optional.empty());
    }

    static ValueVersions of(DataColumn column, @Nullable RowValues left, @Nullable RowValues right) {
        return new ValueVersions(relate(column, left, right), column.readCounter(left), column.readCounter(right));
    }

    private static Relation relate(DataColumn column, @Nullable RowValues left, @Nullable RowValues right) {
        if (column.readValue(right) == null) {
            return Relation.ONLY_LEFT;
        }
        if (column.readValue(left) == null) {
            return Relation.ONLY_RIGHT;
        }
        int order = Long.compare(column.readWriteTime(left), column.readWriteTime(right));
        if (order == 0) {
            return Relation.UNORDERED;
        }
        return order > 0 ? Relation.LEFT_NEWER : Relation.RIGHT_NEWER;
    }

    boolean isOnlyRight() {
        return relation == Relation.ONLY_RIGHT;
    }

    String describe(String left, String right) {
        String direction =
                switch (relation) {
                    case ONLY_LEFT -> "only in " + left;
                    case ONLY_RIGHT -> "only in " + right;
                    case LEFT_NEWER -> "newer in " + left;
                    case RIGHT_NEWER -> "newer in " + right;
                    case UNORDERED -> "neither is known to be newer";
                };
        return direction
                + leftCount.map(count -> ", " + count + " in " + left).orElse("")
                + rightCount.map(count -> ", " + count + " in " + right).orElse("");
    }
}
