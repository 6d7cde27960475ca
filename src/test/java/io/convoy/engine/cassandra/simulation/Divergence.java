package io.convoy.engine.cassandra.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * How much of the data beyond the sample rows differs between replicas. It decides what repairs stream, and no invariant.
 * One token in each equal slice of the ring stands for that slice.
 */
final class Divergence {

    static final double BYTES_PER_WRITE = 200;

    /** A repair streams whole leaves and chunks. A real one sent 16 KB for each missing row of 1 KB. */
    private static final int OVER_STREAMING = 16;

    /** The assumed share of the bytes in which two replicas differ if they were never repaired. */
    private static final double INCONSISTENT_SHARE = 0.01;

    private static final int SLICE_BITS = 10;
    private static final int SLICES = 1 << SLICE_BITS;

    /**
     * A replica of a slice.
     *
     * @param origin is the same for replicas that were copied from each other, and so have the same old inconsistencies
     * @param recoveredWrites the part of {@link Server#missedWrites} that streams have made up for
     */
    private record Copy(Object origin, double recoveredWrites) {}

    boolean wasRepaired = true;

    private final SimulatedCluster cluster;
    private final Map<Server, Map<String, Copy[]>> copies = new HashMap<>();

    Divergence(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the share of these ranges' data, as a share of the ring, that one replica would stream to the other. */
    double measure(Server sender, Server receiver, String keyspace, List<Span> spans) {
        double writes = cluster.writesPerSecond() * ClusterShape.ROUND_TRIP.toMillis() / 2e3
                + cluster.backlogs.countPendingWrites(sender)
                + cluster.backlogs.countPendingWrites(receiver)
                + sender.missedWrites
                + receiver.missedWrites;
        ClusterShape shape = cluster.shape;
        double sharePerWrite = BYTES_PER_WRITE / (shape.bytesPerTable() * shape.tables() * shape.keyspaces());
        return listSlices(spans)
                .mapToDouble(slice -> {
                    Copy sent = read(sender, keyspace, slice);
                    Copy own = read(receiver, keyspace, slice);
                    double share = (writes - sent.recoveredWrites() - own.recoveredWrites()) * sharePerWrite
                            + (wasRepaired || sent.origin().equals(own.origin()) ? 0 : INCONSISTENT_SHARE);
                    return Math.min(1, OVER_STREAMING * share) / SLICES;
                })
                .sum();
    }

    /** Records a rebuild, or a repair in both directions. */
    void recordCopy(Server sender, Server receiver, String keyspace, List<Span> spans) {
        listSlices(spans)
                .forEach(slice -> write(
                        receiver, keyspace, slice, read(sender, keyspace, slice).origin()));
    }

    /** After a pull from another origin, the receiver has more than either, and so keeps differing from both. */
    void recordPull(Server sender, Server receiver, String keyspace, List<Span> spans) {
        Object mixed = new Object();
        listSlices(spans).forEach(slice -> {
            Object origin = read(sender, keyspace, slice).origin();
            write(
                    receiver,
                    keyspace,
                    slice,
                    origin.equals(read(receiver, keyspace, slice).origin()) ? origin : mixed);
        });
    }

    private Copy read(Server server, String keyspace, int slice) {
        return Objects.requireNonNullElseGet(copiesOn(server, keyspace)[slice], () -> new Copy(server, 0));
    }

    private void write(Server server, String keyspace, int slice, Object origin) {
        copiesOn(server, keyspace)[slice] = new Copy(origin, server.missedWrites);
    }

    private Copy[] copiesOn(Server server, String keyspace) {
        return copies.computeIfAbsent(server, key -> new HashMap<>())
                .computeIfAbsent(keyspace, key -> new Copy[SLICES]);
    }

    private static IntStream listSlices(List<Span> spans) {
        IntStream.Builder slices = IntStream.builder();
        for (Span span : spans) {
            long last = findLastSlice(span.right()) + (span.left() < span.right() ? 0 : SLICES);
            for (long slice = findLastSlice(span.left()) + 1; slice <= last; slice++) {
                slices.add(Math.floorMod(slice, SLICES));
            }
        }
        return slices.build();
    }

    /** Returns the last slice whose token is not above this one. The tokens are scattered, or one batch of a pass would have them all. */
    private static long findLastSlice(long token) {
        long slice = token >> (Long.SIZE - SLICE_BITS);
        return Long.compareUnsigned(token << SLICE_BITS, slice * 0x9E3779B97F4A7C15L) >= 0 ? slice : slice - 1;
    }
}
