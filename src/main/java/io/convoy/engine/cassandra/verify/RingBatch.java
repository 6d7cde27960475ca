package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.model.TokenRange;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * One of {@code count} parts of the token ring. The ring is divided into equal sectors, and a batch has one slice of
 * each. A batch therefore keeps nodes all around the ring busy, and does not depend on the nodes' tokens.
 *
 * @param sectorBits the binary logarithm of the tokens in a sector
 */
record RingBatch(int index, int count, int sectorBits) {

    private static final BigInteger RING = BigInteger.ONE.shiftLeft(Long.SIZE);

    /** Creates a batch of 64 slices. */
    RingBatch(int index, int count) {
        this(index, count, 58);
    }

    /** Returns the parts of the range that belong to this batch. */
    List<TokenRange> intersect(TokenRange range) {
        if (count == 1) {
            return List.of(range);
        }
        BigInteger left = new BigInteger(range.left());
        BigInteger right = new BigInteger(range.right());
        if (right.compareTo(left) <= 0) {
            right = right.add(RING);
        }
        List<TokenRange> parts = new ArrayList<>();
        for (BigInteger sector = left.shiftRight(sectorBits).shiftLeft(sectorBits);
                sector.compareTo(right) < 0;
                sector = sector.add(offsetOf(count))) {
            BigInteger from = left.max(sector.add(offsetOf(index)));
            BigInteger to = right.min(sector.add(offsetOf(index + 1)));
            if (from.compareTo(to) < 0) {
                // Tokens wrap around like 64-bit integers.
                parts.add(new TokenRange(Long.toString(from.longValue()), Long.toString(to.longValue())));
            }
        }
        return parts;
    }

    private BigInteger offsetOf(int slice) {
        return BigInteger.valueOf(slice).shiftLeft(sectorBits).divide(BigInteger.valueOf(count));
    }
}
