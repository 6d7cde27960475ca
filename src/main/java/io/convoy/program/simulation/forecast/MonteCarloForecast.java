package io.convoy.program.simulation.forecast;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.simulation.run.Scenario;
import io.convoy.program.simulation.run.Simulator;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The uncertainty of a fleet's schedule, computed from many simulations with random durations and failures.
 *
 * @param waves when each wave ends
 * @param ends when each cluster's migration ends
 * @param unfinishedCount the number of simulations in which some cluster never finished
 * @param deadlineChance the share of simulations that ended by the migration program's deadline, if it has one
 */
public record MonteCarloForecast(
        TimePercentiles end,
        Map<String, TimePercentiles> waves,
        Map<ClusterName, TimePercentiles> ends,
        int simulationCount,
        int unfinishedCount,
        Optional<Double> deadlineChance) {

    private static final long NEVER = Long.MAX_VALUE;

    /**
     * Forecasts a scenario.
     *
     * @param checkpoint called after each simulation, possibly from several threads; it stops the computation by
     *     throwing
     */
    public static MonteCarloForecast of(Scenario scenario, int simulationCount, long seed, Runnable checkpoint) {
        // endSeconds[cluster][simulation] is the epoch second at which that cluster ends in that simulation.
        long[][] endSeconds = new long[scenario.roster().size()][simulationCount];
        IntStream.range(0, simulationCount).parallel().forEach(simulation -> {
            List<Instant> ends = Simulator.simulate(scenario, seed + simulation).ends();
            for (int place = 0; place < ends.size(); place++) {
                endSeconds[place][simulation] = ends.get(place).equals(Instant.MAX)
                        ? NEVER
                        : ends.get(place).getEpochSecond();
            }
            checkpoint.run();
        });
        return aggregate(scenario, simulationCount, endSeconds);
    }

    /** Forecasts when the cutovers of some clusters begin. */
    public static Map<ClusterName, TimePercentiles> forecastCutovers(
            Scenario scenario, Set<ClusterName> clusters, int simulationCount) {
        List<Map<ClusterName, Instant>> simulations = IntStream.rangeClosed(1, simulationCount)
                .parallel()
                .mapToObj(seed -> {
                    MilestoneRecorder milestones = new MilestoneRecorder();
                    Simulator.simulate(scenario, seed, milestones);
                    return milestones.cutovers();
                })
                .toList();
        return clusters.stream()
                .collect(Collectors.toMap(
                        cluster -> cluster,
                        cluster -> TimePercentiles.of(simulations.stream()
                                .map(cutovers -> cutovers.get(cluster))
                                .mapToLong(time -> time == null ? NEVER : time.getEpochSecond())
                                .toArray())));
    }

    private static MonteCarloForecast aggregate(Scenario scenario, int simulationCount, long[][] endSeconds) {
        ProgramRoster roster = scenario.roster();
        Map<ClusterName, TimePercentiles> ends = new LinkedHashMap<>();
        Map<String, long[]> waveEnds = new HashMap<>();
        for (ProgramMember member : roster.members()) {
            ends.put(member.cluster(), TimePercentiles.of(endSeconds[member.place()]));
            waveEnds.merge(member.wave().name(), endSeconds[member.place()], MonteCarloForecast::laterOfEach);
        }
        long[] start = new long[simulationCount];
        Arrays.fill(start, scenario.initialSituation().now().getEpochSecond());
        Map<String, TimePercentiles> waves = new LinkedHashMap<>();
        roster.program()
                .waves()
                .forEach(wave -> waves.put(wave.name(), TimePercentiles.of(waveEnds.getOrDefault(wave.name(), start))));
        long[] programEnds = waveEnds.values().stream()
                .reduce(MonteCarloForecast::laterOfEach)
                .orElse(start);
        Optional<Double> deadlineChance = roster.program()
                .findDeadlineEnd()
                .map(deadline -> (double) LongStream.of(programEnds)
                                .filter(end -> end <= deadline.getEpochSecond())
                                .count()
                        / simulationCount);
        int unfinishedCount =
                (int) LongStream.of(programEnds).filter(end -> end == NEVER).count();
        return new MonteCarloForecast(
                TimePercentiles.of(programEnds), waves, ends, simulationCount, unfinishedCount, deadlineChance);
    }

    private static long[] laterOfEach(long[] first, long[] second) {
        return IntStream.range(0, first.length)
                .mapToLong(index -> Math.max(first[index], second[index]))
                .toArray();
    }
}
