package io.convoy.cassandra.streams;

import io.convoy.cassandra.model.TokenRange;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The ranges that are still to be streamed into a new datacenter. The plan is deterministic: the same rings, live
 * sources and ledger give the same plan.
 */
public final class RebuildPlan {

    // Even an empty keyspace takes time to stream.
    private static final double PER_RANGE = 64.0 * 1024;

    private final List<KeyspaceWork> keyspaces;
    private final Set<String> incomplete = new TreeSet<>();

    /** A range of a keyspace that cannot be read safely from the sources that are up. */
    public record Uncovered(String keyspace, TokenRange range, List<String> down) {}

    /**
     * An amount of streaming work for one node, summed over all keyspaces.
     *
     * @param reads the number of reads, each of one range from one source
     * @param bytes the size as estimated from the keyspace sizes
     */
    public record Amount(long reads, double bytes) {}

    private RebuildPlan(List<KeyspaceWork> keyspaces) {
        this.keyspaces = keyspaces;
        keyspaces.forEach(keyspace -> incomplete.addAll(keyspace.incomplete()));
    }

    /**
     * Plans the reads that the ledger does not list as completed.
     *
     * @param liveSources the source nodes that are up
     */
    public static RebuildPlan of(List<KeyspaceCopy> copies, StreamedRanges ledger, Set<String> available) {
        return new RebuildPlan(copies.stream()
                .map(copy -> new KeyspaceWork(copy, ledger, available))
                .toList());
    }

    List<KeyspaceWork> keyspaces() {
        return keyspaces;
    }

    /** Returns whether every new node has streamed all of its ranges. */
    public boolean isComplete() {
        return incomplete.isEmpty() && uncovered().isEmpty();
    }

    /** Returns the new nodes that have remaining reads from live sources. */
    public Set<String> incomplete() {
        return Collections.unmodifiableSet(incomplete);
    }

    public List<Uncovered> uncovered() {
        return keyspaces.stream()
                .flatMap(keyspace -> keyspace.uncovered().stream())
                .toList();
    }

    /** Returns the work that a new node still has to do. */
    public Amount left(String target) {
        return amount(target, true);
    }

    /** Returns a new node's completed and remaining work together. */
    public Amount all(String target) {
        return amount(target, false);
    }

    /** Returns the number of keyspaces for which a new node has any completed or remaining reads. */
    public long keyspacesOf(String target) {
        return keyspaces.stream()
                .filter(keyspace -> keyspace.left(target).count() + keyspace.made(target) > 0)
                .count();
    }

    private Amount amount(String target, boolean left) {
        long reads = 0;
        double bytes = 0;
        for (KeyspaceWork keyspace : keyspaces) {
            int count = keyspace.left(target).count() + (left ? 0 : keyspace.made(target));
            reads += count;
            bytes += count * perRead(keyspace.copy(), target);
        }
        return new Amount(reads, bytes);
    }

    private static double perRead(KeyspaceCopy copy, String target) {
        return PER_RANGE
                + (double) copy.bytes() / Math.max(1, copy.usual().of(target).count());
    }
}
