package io.convoy.cassandra.preflight;

import io.convoy.base.ByteSize;
import io.convoy.cassandra.ring.Topology;
import java.time.Duration;

/**
 * The expected speeds of a Cassandra cluster, from which plans estimate their durations. Data sizes are first rounded
 * up to a power of two, so that the plan of a cluster in use does not change from day to day.
 *
 * @param streamingRate the bytes per second that one node sends to rebuilding nodes, used if the cluster reports no
 *     limit
 * @param validationRate the bytes per second from which one node builds Merkle trees for a repair or a verification
 * @param schemaChange the time until all nodes agree on one schema change
 * @param nodeStart the time from ordering a node until its process runs
 * @param nodeJoin the time that one node takes to join the ring
 * @param nodeLeave the time that one node takes to leave the ring once it holds no replicas
 */
public record WorkRates(
        ByteSize streamed,
        ByteSize compared,
        Duration schemaChange,
        Duration nodeStart,
        Duration nodeJoin,
        Duration nodeLeave) {

    /**
     * The default rates. Streaming uses Cassandra's default limit between datacenters (24 MiB/s, {@code
     * inter_dc_stream_throughput_outbound}). The other values were measured on small nodes and rounded up.
     */
    public static final WorkRates USUAL = new WorkRates(
            ByteSize.parse("24MiB"),
            ByteSize.parse("32MiB"),
            Duration.ofSeconds(5),
            Duration.ofMinutes(2),
            Duration.ofSeconds(30),
            Duration.ofMinutes(1));

    private static final Duration A_NIGHT = Duration.ofHours(8);
    private static final Duration SHORTEST_REBUILD = Duration.ofSeconds(10);
    private static final Duration SHORTEST_COMPARISON = Duration.ofSeconds(30);

    /** Estimates the time to rebuild all new nodes with the concurrency from {@link #chooseRebuildConcurrency}. */
    public Duration rebuild(DatacenterMigration move) {
        return rebuild(move, rebuiltAtOnce(move));
    }

    /**
     * Returns how many new nodes are rebuilt at the same time. Normally this is one for every three source nodes, so
     * that most replicas of each row serve only clients. If that would take more than eight hours, all nodes are
     * rebuilt at once and every source streams at its limit.
     */
    public int rebuiltAtOnce(DatacenterMigration move) {
        int nodes = move.target().nodeCount();
        int few = Math.max(1, Math.min(move.sourceNodes().size() / 3, nodes));
        return rebuild(move, few).compareTo(A_NIGHT) <= 0 ? few : nodes;
    }

    private Duration rebuild(DatacenterMigration move, int atOnce) {
        Duration calls = SHORTEST_REBUILD.multipliedBy(dividedUp(move.target().nodeCount(), atOnce));
        long perSource = dividedUp(move.data().bytes(), sending(move, atOnce));
        return rounded(longer(calls, seconds(perSource, sent(move))));
    }

    /**
     * Returns how many source nodes stream at the same time. A new node reads from one rack at a time, which usually
     * holds a third of the source nodes.
     */
    private static int sending(DatacenterMigration move, int atOnce) {
        int sources = Math.max(1, move.sourceNodes().size());
        return Math.min(sources, atOnce * Math.max(1, sources / 3));
    }

    /**
     * Returns the bytes per second that a source node sends: the inventory's throttle, or else the cluster's own limit,
     * or else {@code streamingRate}.
     */
    private ByteSize sent(DatacenterMigration move) {
        return move.throttle()
                .or(() -> move.observed().flatMap(Topology::streamLimit))
                .orElse(streamed);
    }

    /** Returns a sentence that explains the result of {@link #estimateRebuild}. */
    public String reckoned(DatacenterMigration move) {
        int sending = sending(move, rebuiltAtOnce(move));
        return "The expected duration follows from the data of " + move.source() + ": at most " + move.data()
                + ", sent by " + sending + " of " + move.sourceNodes().size() + " nodes at a time, each at "
                + sent(move)
                + " a second.";
    }

    /**
     * Estimates the time in which the source nodes, working in parallel, build Merkle trees of all their data. It adds
     * 50 %, because nodes wait for other replicas of the same ranges.
     */
    public Duration comparison(DatacenterMigration move) {
        Duration reading = seconds(comparedByEach(move), compared);
        return rounded(longer(SHORTEST_COMPARISON, reading.multipliedBy(3).dividedBy(2)));
    }

    /**
     * Estimates the comparison that precedes the removal of the source datacenter. It covers only what the first
     * comparison left open, which is usually very little.
     */
    public Duration secondComparison(DatacenterMigration move) {
        return rounded(longer(SHORTEST_COMPARISON, comparison(move).dividedBy(20)));
    }

    /** Estimates the time to read all SSTables once, which is faster than building Merkle trees of their rows. */
    public Duration fileCheck(DatacenterMigration move) {
        return rounded(longer(SHORTEST_REBUILD, seconds(comparedByEach(move), new ByteSize(4 * compared.bytes()))));
    }

    /** Returns a sentence that explains the result of {@link #estimateComparison}. */
    public String comparisonReckoned(DatacenterMigration move) {
        long bytes = comparedByEach(move);
        return bytes == 0
                ? "How long it takes depends on the data, whose size is not known yet."
                : "Expected time: each node reads " + new ByteSize(bytes) + " at " + compared
                        + " a second, and half as long again for waiting for other nodes.";
    }

    private static long comparedByEach(DatacenterMigration move) {
        return dividedUp(move.data().bytes(), Math.max(1, move.sourceNodes().size()));
    }

    /** Estimates the repair of an almost empty keyspace, such as system_auth. */
    public Duration smallRepair() {
        return SHORTEST_COMPARISON.multipliedBy(2);
    }

    /**
     * Estimates the time from the first replication change until the new datacenter is verified. A replica may miss a
     * deletion for this long.
     */
    Duration catchUp(DatacenterMigration move) {
        return schemaChange
                .multipliedBy(move.keyspaces().size())
                .plus(smallRepair())
                .plus(rebuild(move))
                .plus(comparison(move));
    }

    private static Duration seconds(long bytes, ByteSize perSecond) {
        return Duration.ofSeconds(dividedUp(bytes, perSecond.bytes()));
    }

    private static long dividedUp(long amount, long by) {
        return (amount + by - 1) / by;
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    private static Duration rounded(Duration duration) {
        long minutes = dividedUp(duration.toSeconds(), 60);
        return minutes < 60 ? duration : Duration.ofMinutes(minutes);
    }
}
