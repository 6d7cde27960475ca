package io.convoy.simulation.forecast;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.decide.ProgramSituation;
import io.convoy.program.model.ProgramMember;
import io.convoy.program.model.Wave;
import io.convoy.simulation.run.RandomnessModel;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.SimulationResult;
import io.convoy.simulation.run.Simulator;
import io.convoy.simulation.run.StepSchedule;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A forecast of when a fleet's migration ends, computed from many simulations with different random draws.
 *
 * @param waves when each wave ends
 * @param starts when each cluster starts
 * @param ends when each cluster's migration ends
 * @param unfinishedCount the number of simulations in which some cluster never finished
 */
public record MonteCarloForecast(
        TimePercentiles end,
        Map<String, TimePercentiles> waves,
        Map<ClusterName, TimePercentiles> starts,
        Map<ClusterName, TimePercentiles> ends,
        int simulationCount,
        int unfinishedCount) {

    /**
     * Forecasts a fleet migration that is in progress. It assumes that operators approve all plans, start all waiting
     * waves, and lift within a day any pause (hold) that has no end time.
     */
    public static MonteCarloForecast of(
            ProgramRoster roster,
            ProgramSituation situation,
            List<StepSchedule> schedules,
            int simulationCount,
            long seed) {
        return of(
                Scenario.fromSituation(roster, situation, schedules, RandomnessModel.DEFAULT),
                simulationCount,
                seed,
                () -> {});
    }

    /**
     * Forecasts a scenario.
     *
     * @param progressCallback called after each simulation, possibly from several threads
     */
    public static MonteCarloForecast of(Scenario scenario, int simulationCount, long seed, Runnable progressCallback) {
        SimulationResult[] results = new SimulationResult[simulationCount];
        IntStream.range(0, simulationCount).parallel().forEach(index -> {
            results[index] = Simulator.simulate(scenario, seed + index);
            progressCallback.run();
        });
        return aggregate(scenario.roster(), List.of(results));
    }

    private static MonteCarloForecast aggregate(ProgramRoster roster, List<SimulationResult> results) {
        Map<String, TimePercentiles> waves = new LinkedHashMap<>();
        for (Wave wave : roster.program().waves()) {
            waves.put(wave.name(), percentilesOf(results, result -> result.waveCompletionTime(wave.name())));
        }
        Map<ClusterName, TimePercentiles> starts = new LinkedHashMap<>();
        Map<ClusterName, TimePercentiles> ends = new LinkedHashMap<>();
        for (ProgramMember member : roster.members()) {
            starts.put(member.cluster(), percentilesOf(results, result -> result.startOf(member)));
            ends.put(member.cluster(), percentilesOf(results, result -> result.endOf(member)));
        }
        int unfinishedCount = (int) results.stream()
                .filter(result -> !result.unfinished().isEmpty())
                .count();
        return new MonteCarloForecast(
                percentilesOf(results, SimulationResult::completionTime),
                waves,
                starts,
                ends,
                results.size(),
                unfinishedCount);
    }

    private static TimePercentiles percentilesOf(
            List<SimulationResult> results, java.util.function.Function<SimulationResult, Optional<Instant>> timeOf) {
        return TimePercentiles.of(results.stream()
                .mapToLong(result ->
                        timeOf.apply(result).map(Instant::getEpochSecond).orElse(Long.MAX_VALUE))
                .toArray());
    }
}
