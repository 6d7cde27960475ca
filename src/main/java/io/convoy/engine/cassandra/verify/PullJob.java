package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The pulls of one batch of one keyspace.
 *
 * @param tables the tables and views to pull; never empty
 * @param bytesPerNode their size on the fullest source, which must stay the same for all batches
 * @param lostSources the addresses of the sources whose loss an operator has accepted
 * @param sectors see {@link #chooseSectors}; it must stay the same too
 */
public record PullJob(
        WriteFlow flow,
        String keyspace,
        List<String> tables,
        long bytesPerNode,
        boolean usesAllSources,
        Set<String> lostSources,
        int sectors,
        int batch,
        Optional<KeyspaceRepairProgress> progress) {

    /** A change of the ring repeats one batch, which takes about an hour. Nodes idle at the end of each. */
    private static final long BATCH_BYTES = 96L << 30;

    /**
     * The state of a job after a poll.
     *
     * @param downNodes the nodes for which it waits, if it can start nothing else
     * @param failure why its remaining commands keep failing
     */
    public record Result(
            Optional<KeyspaceRepairProgress> progress,
            double fraction,
            boolean isRunning,
            Set<String> downNodes,
            Optional<String> failure) {}

    public static int countBatches(long bytesPerNode) {
        return (int) (bytesPerNode / BATCH_BYTES + 1);
    }

    /**
     * Returns into how many sectors the ring is divided, of which each batch has a slice. More sectors spread a batch more
     * evenly over the nodes, but Cassandra writes a row of history for each slice and table.
     */
    public static int chooseSectors(Ring ring) {
        return Math.max(
                64,
                Math.min(
                        4_096,
                        Integer.highestOneBit(2
                                * ring.peers().stream()
                                        .mapToInt(Peer::tokenCount)
                                        .sum())));
    }
}
