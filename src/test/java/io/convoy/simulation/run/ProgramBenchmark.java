package io.convoy.simulation.run;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.form.ProgramSerializer;
import io.convoy.program.model.ProgramMember;
import io.convoy.program.model.Program;
import io.convoy.program.selection.Dimension;
import io.convoy.program.selection.SchedulingSubject;
import io.convoy.program.selection.ClusterTraits;
import io.convoy.simulation.forecast.MonteCarloForecast;
import io.convoy.simulation.forecast.ClusterOrderOptimizer;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Prints the figures for the section "The program" of {@code docs/benchmarks.md}. It runs only on request, not with the
 * other tests.
 */
class ProgramBenchmark {

    static final Instant BEGIN = Instant.parse("2026-01-05T00:00:00Z");

    @Test
    void makespanAgainstTheLowerBound() {
        double[] ratios = new double[200];
        double[] windowless = new double[200];
        double[] longestFirst = new double[200];
        double[] millis = new double[200];
        for (int seed = 0; seed < ratios.length; seed++) {
            ProgramRoster roster = roster(seed, 500);
            Scenario scenario = Scenario.fromStart(roster, BEGIN, RandomnessModel.DETERMINISTIC);
            long bound = LowerBound.of(scenario);
            longestFirst[seed] = (double) Simulator.simulate(scenario, seed).duration().toSeconds() / bound;
            List<SchedulingSubject> fleet = roster.members().stream().map(ProgramMember::subject).toList();
            long before = cpu();
            Program found = ClusterOrderOptimizer.optimize(roster.program(), fleet, BEGIN);
            millis[seed] = (cpu() - before) / 1e6;
            ratios[seed] = seconds(found, fleet) / bound;
            Program always = roster.program().withWindowsAndFreezes(List.of(), List.of());
            windowless[seed] = seconds(ClusterOrderOptimizer.optimize(always, fleet, BEGIN), fleet) / bound;
        }
        tell("makespan / lower bound, longest first", longestFirst);
        tell("makespan / lower bound, the order that was found", ratios);
        tell("makespan / lower bound, the order that was found, without windows", windowless);
        tell("processor time of the search, ms", millis);
    }

    private static double seconds(Program program, List<SchedulingSubject> fleet) {
        Scenario scenario = Scenario.fromStart(ProgramRoster.of(program, fleet), BEGIN, RandomnessModel.DETERMINISTIC);
        return Simulator.simulate(scenario, 1).duration().toSeconds();
    }

    private static void tell(String what, double[] figures) {
        Arrays.sort(figures);
        System.out.printf(
                "%s: median %.3f, worst %.3f%n", what, figures[figures.length / 2], figures[figures.length - 1]);
    }

    @Test
    void forecastOfTheFleetOf2023() {
        Scenario scenario = Program2023.scenario(Program2023.program(), RandomnessModel.DEFAULT);
        for (int round = 0; round < 3; round++) {
            long wall = System.nanoTime();
            long before = processCpu();
            MonteCarloForecast forecast = MonteCarloForecast.of(scenario, 1000, 1 + round, () -> {});
            System.out.printf(
                    "1,000 runs: %.1f s, processor time %.1f s, P90 %s%n",
                    (System.nanoTime() - wall) / 1e9,
                    (processCpu() - before) / 1e9,
                    forecast.end().p90());
        }
    }

    @Test
    void coverageOfTheNinetiethPercentile() {
        Scenario scenario = Program2023.scenario(Program2023.program(), RandomnessModel.DEFAULT);
        Instant p90 = MonteCarloForecast.of(scenario, 1000, 1, () -> {}).end().p90();
        long within = LongStream.range(0, 1000)
                .parallel()
                .filter(seed -> !Simulator.simulate(scenario, 1_000_000 + seed).lastEnd().isAfter(p90))
                .count();
        System.out.printf("P90 covers %.1f %% of 1,000 other outcomes%n", within / 10.0);
    }

    @Test
    void tenThousandClusters() {
        ProgramRoster roster = roster(1, 10_000);
        System.gc();
        Scenario scenario = Scenario.fromStart(roster, BEGIN, RandomnessModel.DETERMINISTIC);
        long before = cpu();
        SimulationResult simulated = Simulator.simulate(scenario, 1);
        System.out.printf(
                "10,000 clusters: %.1f s of processor time, %d MiB heap used, %d days%n",
                (cpu() - before) / 1e9,
                (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) >> 20,
                simulated.duration().toDays());
    }

    /** Returns a random fleet under a program with five limits. The clusters of one team have nightly windows. */
    static ProgramRoster roster(long seed, int clusters) {
        SplittableRandom random = new SplittableRandom(seed);
        int many = clusters / 25;
        Program program = ProgramSerializer.parse("""
                limits:
                  clusters: %d
                  rules:
                    - {by: region, clusters: %d}
                    - {by: team, clusters: %d}
                    - {by: fleet, nodes: %d}
                    - {by: zookeeper, clusters: 1}
                windows: [{name: nights, select: team=team0, timeZone: Europe/Berlin, from: "20:00", to: "08:00"}]
                waves: [{name: all, select: "", order: LONGEST_FIRST}]
                """.formatted(many, many / 4, Math.max(2, many / 6), many * 12));
        List<SchedulingSubject> fleet = new ArrayList<>();
        for (int number = 0; number < clusters; number++) {
            fleet.add(subject(number, random));
        }
        return ProgramRoster.of(program, fleet);
    }

    private static SchedulingSubject subject(int number, SplittableRandom random) {
        Map<Dimension, Set<String>> traits = new HashMap<>();
        traits.put(Dimension.FLEET, Set.of("fleet"));
        traits.put(Dimension.KIND, Set.of("kafka"));
        traits.put(Dimension.REGION, Set.of("aws/r" + random.nextInt(6)));
        traits.put(Dimension.TEAM, Set.of("team" + random.nextInt(20)));
        traits.put(Dimension.ZOOKEEPER, Set.of("zk" + (number % 7 == 0 ? random.nextInt(10) : 100 + number)));
        int nodes = 3 + (int) (Math.exp(random.nextGaussian()) * 6);
        long bytes = (long) (nodes * (200L << 30) * Math.exp(0.8 * random.nextGaussian()));
        io.convoy.program.selection.DurationModel pace = io.convoy.program.selection.DurationModel.DEFAULT;
        Duration expected = pace.preparationTime().plus(pace.estimateStreaming(nodes, bytes)).plus(pace.completionTime());
        return new SchedulingSubject(new ClusterName("c" + number), new ClusterTraits(traits), nodes, bytes, expected);
    }

    private static long cpu() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static long processCpu() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime();
    }
}
