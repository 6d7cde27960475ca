package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.migration.execution.run.Progress;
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

    /** What the batches of one keyspace may add to the bookkeeping of a plain repair, on each node. */
    private static final int MAX_SLICES_TIMES_TABLES = 500_000;

    /**
     * The state of a job after a poll.
     *
     * @param downNodes the nodes for which it waits, if it can start nothing else
     * @param failure why its remaining commands keep failing
     */
    public record Result(
            Optional<KeyspaceRepairProgress> progress,
            double fraction,
            List<Progress.Part> coordinators,
            Set<String> downNodes,
            Optional<String> failure) {

        public boolean isRunning() {
            return !coordinators.isEmpty();
        }
    }

    public static int countBatches(long bytesPerNode) {
        return (int) (bytesPerNode / BATCH_BYTES + 1);
    }

    /**
     * Returns into how many sectors the ring is divided, of which each batch has a slice. More sectors spread a batch more
     * evenly over the nodes, but Cassandra writes a row of history for each slice and table, and keeps it on the heap for days.
     *
     * @param tokens the tokens of all nodes
     * @param share the part of the ring that one node replicates
     */
    public static int chooseSectors(int tokens, double share, int tables, long bytesPerNode) {
        int even = Math.max(64, Math.min(4_096, 2 * tokens));
        double affordable = MAX_SLICES_TIMES_TABLES / (share * tables * countBatches(bytesPerNode));
        return Integer.highestOneBit((int) Math.max(1, Math.min(even, affordable)));
    }
}
