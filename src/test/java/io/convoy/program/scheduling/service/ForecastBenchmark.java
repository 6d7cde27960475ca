package io.convoy.program.scheduling.service;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.model.Limit;
import io.convoy.program.rules.model.Limits;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.simulation.forecast.MonteCarloForecast;
import io.convoy.program.simulation.run.Program2023;
import io.convoy.program.simulation.run.RandomnessModel;
import io.convoy.program.simulation.run.Scenario;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Measures what the server computes for {@code GET /forecast} after a change: the roster, the schedule, 200 simulations
 * and the critical chain. The first round of the first fleet includes the JVM's warm-up.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ForecastBenchmark {

    @Test
    void measureTheSampleFleet() {
        measure("212 clusters", Program2023.program(), 1, 9);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void measureTenCopiesOfTheSampleFleet() {
        Program program = Program2023.program();
        measure("2,120 clusters, the same limits", program, 10, 3);
        measure("2,120 clusters, ten times the limits", program.withLimits(multiply(program.limits(), 10)), 10, 3);
    }

    private static void measure(String label, Program program, int copies, int rounds) {
        List<SchedulingSubject> fleet = Program2023.fleet(program.durationModelOrDefault()).stream()
                .flatMap(subject -> IntStream.range(0, copies).mapToObj(copy -> copyOf(subject, copy)))
                .toList();
        for (int round = 1; round <= rounds; round++) {
            long cpuBefore = processCpuNanos();
            long start = System.nanoTime();
            Scenario scenario = Scenario.fromStart(
                    ProgramRoster.of(program, fleet), Program2023.START_TIME, RandomnessModel.DEFAULT);
            long rosterEnd = System.nanoTime();
            ScheduleSnapshot schedule = ScheduleSnapshot.of(scenario.initialSituation(), scenario, Map.of(), List.of());
            long scheduleEnd = System.nanoTime();
            MonteCarloForecast forecast =
                    ForecastSnapshot.of(schedule, () -> {}).forecast();
            System.out.printf(
                    "%s, round %d: %.2f s (roster %.3f s, schedule %.3f s), %.2f s of CPU, %d simulations, end %s, P50 %s%n",
                    label,
                    round,
                    (System.nanoTime() - start) / 1e9,
                    (rosterEnd - start) / 1e9,
                    (scheduleEnd - rosterEnd) / 1e9,
                    (processCpuNanos() - cpuBefore) / 1e9,
                    forecast.simulationCount(),
                    schedule.schedule().end().orElseThrow(),
                    forecast.end().p50());
        }
    }

    /** Copies a cluster. Each copy of the fleet has ZooKeeper ensembles of its own, but shares teams and regions. */
    private static SchedulingSubject copyOf(SchedulingSubject subject, int copy) {
        Map<Dimension, Set<String>> traits = new HashMap<>(subject.traits().values());
        traits.computeIfPresent(Dimension.ZOOKEEPER, (dimension, ensembles) -> Set.of(ensembles + "-" + copy));
        return new SchedulingSubject(
                copy == 0 ? subject.name() : new ClusterName(subject.name() + "-copy" + copy),
                new ClusterTraits(traits),
                subject.nodes(),
                subject.dataBytes(),
                subject.estimate(),
                subject.pace());
    }

    private static Limits multiply(Limits limits, int factor) {
        List<Limit> rules = limits.rules().stream()
                .map(rule -> rule.by().equals(Dimension.ZOOKEEPER)
                        ? rule
                        : new Limit(
                                rule.by(),
                                rule.only(),
                                rule.clusters().map(max -> max * factor),
                                rule.nodes().map(max -> max * factor),
                                rule.bytesPerSecond().map(max -> new ByteSize(max.bytes() * factor)),
                                rule.pastReturn().map(max -> max * factor)))
                .toList();
        return new Limits(limits.clusters().map(max -> max * factor), Optional.empty(), rules);
    }

    private static long processCpuNanos() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getProcessCpuTime();
    }
}
