package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.streams.KeyspaceToRebuild;
import io.convoy.cassandra.streams.SimulatedRing;
import io.convoy.cassandra.streams.SimulatedRing.Layout;
import io.convoy.cassandra.streams.StreamBounds;
import io.convoy.cassandra.streams.DefaultSourceAssignment;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Measures the rebuild of a full-size datacenter, with real planning and simulated streams. It prints the figures for
 * {@code docs/benchmarks.md} and asserts no timings.
 */
class RebuildBenchmark {

    private static final long TERABYTE = 1_000_000_000_000L;
    private static final double LIMIT = 24 * 1024 * 1024;

    @Test
    void whatALookCosts() {
        look(100, 16, 10 * TERABYTE);
        look(48, 256, TERABYTE);
    }

    private static void look(int nodes, int tokens, long bytes) {
        SimulatedRing ring = ring(nodes, tokens);
        SimulatedRebuild rebuild =
                new SimulatedRebuild(ring, keyspaces(ring, 50, i -> bytes / 50), LIMIT, Integer.MAX_VALUE);
        IntStream.range(0, 25).forEach(ignored -> rebuild.look(rebuild.targets()));
        Iterator<String> each = rebuild.targets().iterator();
        IntStream.range(0, 40).forEach(ignored -> rebuild.look(Set.of(each.next())));

        double[] quiet = IntStream.range(0, 41)
                .mapToDouble(ignored -> rebuild.look(Set.of()).cpuMillis())
                .sorted()
                .toArray();
        SimulatedRebuild.Look busy = rebuild.look(Set.of(each.next()));

        System.out.printf(
                Locale.ROOT,
                "%d + %d nodes x %d tokens, 50 keyspaces: a poll takes %.1f ms of processor time, one that begins a call %.1f ms;"
                        + " %d KiB are written%n",
                nodes,
                nodes,
                tokens,
                quiet[20],
                busy.cpuMillis(),
                busy.written() / 1024);
    }

    @Test
    void howLongItTakes() {
        length("100 + 100 nodes x 16 tokens, 10 TB each, 10 equal keyspaces", 100, 16, 100, i -> TERABYTE);
        length("the same, a third of the nodes at a time", 100, 16, 33, i -> TERABYTE);
        length("the same, 9 of 10 TB in one keyspace", 100, 16, 100, i -> i == 0 ? 9 * TERABYTE : TERABYTE / 9);
        length("48 + 48 nodes x 256 tokens, 1 TB each, 10 equal keyspaces", 48, 256, 48, i -> TERABYTE / 10);
    }

    private static void length(String what, int nodes, int tokens, int atOnce, IntToLongFunction bytes) {
        SimulatedRing ring = ring(nodes, tokens);
        List<KeyspaceToRebuild> keyspaces = keyspaces(ring, 10, bytes);

        double seconds = new SimulatedRebuild(ring, keyspaces, LIMIT, atOnce).run();

        System.out.printf(
                Locale.ROOT,
                "%s: %.2f days, %.3f x the bound, %.3f x plain rebuild on all nodes at once%n",
                what,
                seconds / 86_400,
                seconds / StreamBounds.least(keyspaces, LIMIT),
                seconds / StreamBounds.plain(keyspaces, LIMIT));
    }

    private static SimulatedRing ring(int nodes, int tokens) {
        return new SimulatedRing(new Layout(nodes, tokens, 3), new Layout(nodes, tokens, 3), new Random(7));
    }

    private static List<KeyspaceToRebuild> keyspaces(SimulatedRing ring, int count, IntToLongFunction bytes) {
        DefaultSourceAssignment usual = ring.reads(3, 3);
        return IntStream.range(0, count)
                .mapToObj(i -> new KeyspaceToRebuild("keyspace_" + i, usual, bytes.applyAsLong(i)))
                .toList();
    }
}
