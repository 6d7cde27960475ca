package io.convoy.program.simulation.run;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.simulation.forecast.ClusterOrderOptimizer;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Prints the figures for the section "The program" of {@code docs/development/benchmarks.md}. It runs only on request, not with the
 * other tests.
 */
class ProgramBenchmark {

    static final Instant START_TIME = Instant.parse("2026-01-05T00:00:00Z");

    @Test
    void makespanAgainstTheLowerBound() {
        double[] ratios = new double[200];
        double[] ratiosWithoutWindows = new double[200];
        double[] longestFirstRatios = new double[200];
        double[] millis = new double[200];
        for (int seed = 0; seed < ratios.length; seed++) {
            ProgramRoster roster = randomRoster(seed, 500);
            Scenario scenario = Scenario.fromStart(roster, START_TIME, RandomnessModel.DETERMINISTIC);
            long bound = MakespanLowerBound.computeSeconds(scenario);
            longestFirstRatios[seed] =
                    (double) Simulator.simulate(scenario, seed).duration().toSeconds() / bound;
            List<SchedulingSubject> fleet =
                    roster.members().stream().map(ProgramMember::subject).toList();
            long cpuNanosBefore = threadCpuNanos();
            Program optimizedProgram = ClusterOrderOptimizer.optimize(roster.program(), fleet, START_TIME);
            millis[seed] = (threadCpuNanos() - cpuNanosBefore) / 1e6;
            ratios[seed] = makespanSeconds(optimizedProgram, fleet) / bound;
            Program programWithoutWindows = roster.program().withWindowsAndFreezes(List.of(), List.of());
            ratiosWithoutWindows[seed] =
                    makespanSeconds(ClusterOrderOptimizer.optimize(programWithoutWindows, fleet, START_TIME), fleet)
                            / bound;
        }
        printMedianAndWorst("makespan / lower bound, longest first", longestFirstRatios);
        printMedianAndWorst("makespan / lower bound, the order that was found", ratios);
        printMedianAndWorst("makespan / lower bound, the order that was found, without windows", ratiosWithoutWindows);
        printMedianAndWorst("processor time of the search, ms", millis);
    }

    private static double makespanSeconds(Program program, List<SchedulingSubject> fleet) {
        Scenario scenario =
                Scenario.fromStart(ProgramRoster.of(program, fleet), START_TIME, RandomnessModel.DETERMINISTIC);
        return Simulator.simulate(scenario, 1).duration().toSeconds();
    }

    private static void printMedianAndWorst(String label, double[] figures) {
        Arrays.sort(figures);
        System.out.printf(
                "%s: median %.3f, worst %.3f%n", label, figures[figures.length / 2], figures[figures.length - 1]);
    }

    @Test
    void tenThousandClusters() {
        ProgramRoster roster = randomRoster(1, 10_000);
        System.gc();
        Scenario scenario = Scenario.fromStart(roster, START_TIME, RandomnessModel.DETERMINISTIC);
        long cpuNanosBefore = threadCpuNanos();
        SimulationResult result = Simulator.simulate(scenario, 1);
        System.out.printf(
                "10,000 clusters: %.1f s of processor time, %d MiB heap used, %d days%n",
                (threadCpuNanos() - cpuNanosBefore) / 1e9,
                (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) >> 20,
                result.duration().toDays());
    }

    /** Returns a random fleet under a program with five limits. The clusters of one team have nightly windows. */
    static ProgramRoster randomRoster(long seed, int clusters) {
        SplittableRandom random = new SplittableRandom(seed);
        int clusterLimit = clusters / 25;
        Program program = ProgramSerializer.parse(
                """
                limits:
                  clusters: %d
                  rules:
                    - {by: region, clusters: %d}
                    - {by: team, clusters: %d}
                    - {by: fleet, nodes: %d}
                    - {by: zookeeper, clusters: 1}
                windows: [{name: nights, select: team=team0, timeZone: Europe/Berlin, from: "20:00", to: "08:00"}]
                waves: [{name: all, select: "", order: LONGEST_FIRST}]
                """.formatted(clusterLimit, clusterLimit / 4, Math.max(2, clusterLimit / 6), clusterLimit * 12));
        List<SchedulingSubject> fleet = new ArrayList<>();
        for (int number = 0; number < clusters; number++) {
            fleet.add(randomCluster(number, random));
        }
        return ProgramRoster.of(program, fleet);
    }

    private static SchedulingSubject randomCluster(int number, SplittableRandom random) {
        Map<Dimension, Set<String>> traits = new HashMap<>();
        traits.put(Dimension.FLEET, Set.of("fleet"));
        traits.put(Dimension.KIND, Set.of("kafka"));
        traits.put(Dimension.REGION, Set.of("aws/r" + random.nextInt(6)));
        traits.put(Dimension.TEAM, Set.of("team" + random.nextInt(20)));
        traits.put(Dimension.ZOOKEEPER, Set.of("zk" + (number % 7 == 0 ? random.nextInt(10) : 100 + number)));
        int nodes = 3 + (int) (Math.exp(random.nextGaussian()) * 6);
        long bytes = (long) (nodes * (200L << 30) * Math.exp(0.8 * random.nextGaussian()));

        return TestSubjects.of(new ClusterName("c" + number), new ClusterTraits(traits), nodes, bytes);
    }

    private static long threadCpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
