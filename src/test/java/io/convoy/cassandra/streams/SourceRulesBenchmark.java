package io.convoy.cassandra.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cassandra.model.OwnedRange;
import io.convoy.cassandra.streams.SimulatedRing.Layout;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Compares Convoy's source selection with plain rebuild and with selection by position, on random rings. It prints the
 * figures for {@code docs/benchmarks.md} and asserts no timings.
 */
class SourceRulesBenchmark {

    private static final int RINGS = Integer.getInteger("convoy.rings", 500);

    /**
     * The result of one rule on one ring.
     *
     * @param safeShare the share of ranges in which every quorum read finds every quorum write
     * @param foundShare the share of quorum reads that find the write
     * @param crossRackShare the share of bytes that are streamed between racks
     */
    private record Result(double safe, double found, double between) {}

    @Test
    void sideBySide() {
        tell("random rings", RINGS, random -> {
            Layout source = layout(random);
            Layout target = layout(random);
            return new SimulatedRing(source, target, random)
                    .reads(
                            1 + random.nextInt(Math.min(7, source.nodes())),
                            1 + random.nextInt(Math.min(7, target.nodes())));
        });
    }

    @Test
    void whereEachRackHasOneReplicaOnEitherSide() {
        tell("rings with one replica in each of as many racks", RINGS / 5, random -> {
            int racks = 2 + random.nextInt(4);
            Layout source = new Layout(racks * (1 + random.nextInt(12)), 1 + random.nextInt(256), racks);
            Layout target = new Layout(racks * (1 + random.nextInt(12)), 1 + random.nextInt(256), racks);
            return new SimulatedRing(source, target, random).reads(racks, racks);
        });
    }

    private static void tell(String what, int rings, Function<Random, DefaultSourceAssignment> ring) {
        Map<SourceRule, List<Result>> results = new EnumMap<>(SourceRule.class);
        for (int seed = 0; seed < rings; seed++) {
            DefaultSourceAssignment usual = ring.apply(new Random(seed));
            for (SourceRule rule : SourceRule.values()) {
                results.computeIfAbsent(rule, ignored -> new ArrayList<>()).add(result(rule, usual));
            }
        }
        System.out.println(
                rings + " " + what + ": rings, ranges and reads that find what a quorum wrote; bytes between racks");
        results.forEach((rule, all) -> System.out.printf(
                Locale.ROOT,
                "| %s | %.1f %% | %.1f %% | %.2f %% | %.1f %% |%n",
                rule,
                mean(all, result -> result.safe() == 1 ? 1 : 0),
                mean(all, Result::safe),
                mean(all, Result::found),
                mean(all, Result::between)));
        assertThat(results.getOrDefault(SourceRule.CONVOY, List.of())).allMatch(result -> result.safe() == 1);
    }

    private static Layout layout(Random random) {
        int nodes = 3 + random.nextInt(58);
        return new Layout(nodes, 1 + random.nextInt(256), 1 + random.nextInt(Math.min(5, nodes)));
    }

    private static Result result(SourceRule rule, DefaultSourceAssignment usual) {
        Map<String, String> racks = usual.rebuildNodes().racks();
        double safe = 0;
        double found = 0;
        double all = 0;
        double between = 0;
        for (int i = 0; i < usual.ranges().size(); i++) {
            OwnedRange owned = usual.ranges().get(i);
            QuorumCover cover = usual.ring().createQuorumCover(owned, usual.rebuildNodes());
            BitSet reads = rule.reads(cover, usual);
            double share = SourceRule.found(cover, reads);
            found += share;
            safe += share == 1 ? 1 : 0;
            all += usual.shareOf(i) * reads.cardinality();
            int sources = cover.sources().size();
            between += usual.shareOf(i)
                    * reads.stream()
                            .filter(read -> !String.valueOf(
                                            racks.get(cover.sources().get(read % sources)))
                                    .equals(racks.get(cover.targets().get(read / sources))))
                            .count();
        }
        int ranges = usual.ranges().size();
        return new Result(safe / ranges, found / ranges, between / all);
    }

    private static double mean(List<Result> results, ToDoubleFunction<Result> value) {
        return 100 * results.stream().mapToDouble(value).average().orElse(0);
    }

    @Test
    void copiesOfARangeByReplicationFactors() {
        for (int source = 1; source <= 7; source++) {
            StringBuilder row = new StringBuilder("| **" + source + "** |");
            for (int target = 1; target <= 7; target++) {
                QuorumCover cover = new QuorumCover(names("s", source), names("t", target), source, target);
                int copies = new SourceSelector(cover, Map.of(), Set.copyOf(cover.sources()))
                        .selectSources(Map.of()).orElseThrow().values().stream()
                                .mapToInt(Set::size)
                                .sum();
                row.append(' ').append(copies).append(" |");
                assertThat(copies).isGreaterThanOrEqualTo(target);
            }
            System.out.println(row);
        }
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    @Test
    void aThousandNodesToAThousand() {
        SimulatedRing ring = new SimulatedRing(new Layout(1_000, 16, 3), new Layout(1_000, 16, 3), new Random(1));
        ReplicaRing replicas = ring.replicas(3, 3);
        long[] millis = IntStream.range(0, 5)
                .mapToLong(round -> {
                    long before = cpuNanos();
                    DefaultSourceAssignment usual = new DefaultSourceAssignment(replicas, ring.sides());
                    List<KeyspaceToRebuild> copies = List.of(new KeyspaceToRebuild("orders", usual, 10_000_000_000_000L));
                    assertThat(RebuildPlan.of(
                                            copies,
                                            new StreamedRanges(copies),
                                            ring.sides().sources())
                                    .incompleteTargets())
                            .hasSize(1_000);
                    return (cpuNanos() - before) / 1_000_000;
                })
                .toArray();
        long before = heap();
        DefaultSourceAssignment kept = new DefaultSourceAssignment(replicas, ring.sides());

        System.out.printf(
                "1,000 to 1,000 nodes with 16 tokens, %d ranges: planned in %d ms of processor time (the first time %d ms), %d MiB%n",
                kept.ranges().size(), millis[4], millis[0], (heap() - before) >> 20);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static long heap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
