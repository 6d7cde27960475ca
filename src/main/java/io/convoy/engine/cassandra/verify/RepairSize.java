package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.model.TokenRange;
import java.util.List;

/**
 * The estimated size of a keyspace, which determines how its repair is split into commands.
 *
 * @param bytes the size of a single copy of the data
 * @param tables the number of tables, each of which has its own Merkle tree
 */
record RepairSize(long bytes, int tables) {

    /**
     * The maximum amount of data in one repair command, about what a node reads in two minutes. Repeating a failed
     * command thus takes little time, and a command's Merkle trees fit into any coordinator's memory.
     */
    static final long MAX_BYTES_PER_COMMAND = 4L << 30;

    /** The maximum number of Merkle trees in one repair command, because Cassandra builds them all at once. */
    static final int MAX_TREES_PER_COMMAND = 256;

    /**
     * The size below which a keyspace is treated as having a single table when the Merkle trees of a repair command are
     * counted against their limit. The trees of so small a keyspace need little memory, because a tree has no more
     * leaves than there are partitions.
     */
    private static final long SMALL_KEYSPACE_BYTES = 64L << 20;

    /** Extrapolates the keyspace's size from one node's data and the ranges that it owns. */
    static RepairSize estimate(long nodeBytes, List<TokenRange> nodeRanges, int tables) {
        double share =
                nodeRanges.stream().mapToDouble(TokenRange::fractionOfRing).sum();
        long bytes = share == 0 ? nodeBytes : (long) (nodeBytes / Math.min(1, share));
        return new RepairSize(bytes, bytes < SMALL_KEYSPACE_BYTES ? 1 : tables);
    }

    long estimateBytesIn(TokenRange range) {
        return (long) (bytes * range.fractionOfRing());
    }

    /** Splits a range into equal pieces, none of which exceeds the byte limit of a command. */
    List<TokenRange> splitRange(TokenRange range) {
        return range.split(estimateBytesIn(range) / MAX_BYTES_PER_COMMAND + 1);
    }
}
