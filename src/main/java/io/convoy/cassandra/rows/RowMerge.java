package io.convoy.cassandra.rows;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Merges the rows of two datacenters into pairs with the same key.
 *
 * <p>The order of partitions can be computed here, but the order of rows within a partition depends on the column types
 * and is known only to Cassandra. Both sides use the same order, however. Once a row matches, any earlier unmatched row
 * on one side must be missing on the other.
 */
final class RowMerge implements Iterator<RowPair> {

    /**
     * The maximum number of rows that wait for a counterpart. Older rows are emitted as unmatched, and the later
     * recheck corrects any false alarm.
     */
    private static final int WINDOW = 200;

    private final TableShape shape;
    private final Side left;
    private final Side right;
    private final Deque<RowPair> ready = new ArrayDeque<>();
    private Optional<PartitionKey> begun;
    private @Nullable RowValues partition;

    /** The remaining rows of one datacenter, and the rows already taken that have no counterpart yet. */
    private final class Side {

        private final Iterator<RowValues> rows;
        private final List<RowValues> waiting = new ArrayList<>();
        private @Nullable RowValues next;

        Side(Iterator<RowValues> rows) {
            this.rows = rows;
            this.next = rows.hasNext() ? rows.next() : null;
        }

        boolean isIn(RowValues present) {
            return next != null && shape.samePartition(next, present);
        }

        RowValues take() {
            RowValues taken = next;
            if (taken == null) {
                throw new NoSuchElementException();
            }
            next = rows.hasNext() ? rows.next() : null;
            return taken;
        }

        int indexOf(RowValues row) {
            for (int i = 0; i < waiting.size(); i++) {
                if (shape.sameRow(waiting.get(i), row)) {
                    return i;
                }
            }
            return -1;
        }
    }

    /**
     * Creates the merge.
     *
     * @param resumedPartition the partition in the middle of which the rows start; its static columns have already been
     *     emitted
     */
    RowMerge(TableShape shape, Iterator<RowValues> left, Iterator<RowValues> right, Optional<PartitionKey> begun) {
        this.shape = shape;
        this.begun = begun;
        this.left = new Side(left);
        this.right = new Side(right);
    }

    @Override
    public boolean hasNext() {
        while (ready.isEmpty() && (partition != null || left.next != null || right.next != null)) {
            step();
        }
        return !ready.isEmpty();
    }

    @Override
    public RowPair next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return ready.remove();
    }

    private void step() {
        RowValues present = partition;
        if (present == null) {
            begin();
        } else if (areInStep(present)) {
            ready.add(pair(left.take(), right.take()));
        } else if (!left.isIn(present) && !right.isIn(present)) {
            left.waiting.forEach(row -> tellAlone(left, row, false));
            right.waiting.forEach(row -> tellAlone(right, row, false));
            left.waiting.clear();
            right.waiting.clear();
            partition = null;
        } else {
            take(left, right, present);
            take(right, left, present);
        }
    }

    /** Returns whether the next rows of both sides have the same key, which is true for nearly every row. */
    private boolean areInStep(RowValues present) {
        RowValues one = left.next;
        RowValues other = right.next;
        return one != null
                && other != null
                && left.waiting.isEmpty()
                && right.waiting.isEmpty()
                && shape.sameRow(one, other)
                && left.isIn(present)
                && right.isIn(present);
    }

    private void begin() {
        RowValues one = left.next;
        RowValues other = right.next;
        RowValues first = one != null && (other == null || shape.order(one, other) <= 0) ? one : other;
        partition = first;
        if (first != null && shape.hasShared()) {
            if (!begun.equals(Optional.of(shape.partition(first)))) {
                ready.add(new RowPair(left.isIn(first) ? one : null, right.isIn(first) ? other : null, true, true));
            }
            begun = Optional.empty();
            skipEmpty(left, first);
            skipEmpty(right, first);
        }
    }

    /** Skips the placeholder row of a partition that has static columns but no rows. */
    private void skipEmpty(Side side, RowValues present) {
        if (side.next != null && side.isIn(present) && shape.isWithoutRow(side.next)) {
            side.take();
        }
    }

    private void take(Side side, Side other, RowValues present) {
        if (!side.isIn(present)) {
            return;
        }
        RowValues row = side.take();
        int match = other.indexOf(row);
        if (match >= 0) {
            side.waiting.forEach(missing -> tellAlone(side, missing, false));
            side.waiting.clear();
            List<RowValues> before = other.waiting.subList(0, match + 1);
            before.subList(0, match).forEach(missing -> tellAlone(other, missing, false));
            RowValues counterpart = before.get(match);
            ready.add(side == left ? pair(row, counterpart) : pair(counterpart, row));
            before.clear();
        } else if (other.waiting.isEmpty() && !other.isIn(present)) {
            // Unmatched rows precede this one and must be emitted first, because a resumed scan would not return to
            // them.
            side.waiting.forEach(missing -> tellAlone(side, missing, false));
            side.waiting.clear();
            tellAlone(side, row, true);
        } else {
            side.waiting.add(row);
            if (side.waiting.size() > WINDOW) {
                tellAlone(side, side.waiting.remove(0), false);
            }
        }
    }

    private static RowPair pair(RowValues one, RowValues other) {
        return new RowPair(one, other, false, true);
    }

    private void tellAlone(Side side, RowValues row, boolean settled) {
        ready.add(side == left ? new RowPair(row, null, false, settled) : new RowPair(null, row, false, settled));
    }
}
