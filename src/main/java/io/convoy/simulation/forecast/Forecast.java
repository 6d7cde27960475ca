package io.convoy.simulation.forecast;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.model.Member;
import io.convoy.program.model.Wave;
import io.convoy.simulation.run.Odds;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.Simulated;
import io.convoy.simulation.run.Simulator;
import io.convoy.simulation.run.StepSchedule;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A forecast of when a program ends, computed from many simulations with different random draws.
 *
 * @param waves when each wave ends
 * @param starts when each cluster starts
 * @param ends when each cluster's migration ends
 * @param unfinishedCount the number of simulations in which some cluster never finished
 */
public record Forecast(
        Percentiles end,
        Map<String, Percentiles> waves,
        Map<ClusterName, Percentiles> starts,
        Map<ClusterName, Percentiles> ends,
        int runs,
        int unfinished) {

    /**
     * Forecasts a program that is in progress. It assumes that operators approve and start whatever waits for them, and
     * release open-ended holds within a day.
     */
    public static Forecast of(Roster roster, Situation now, List<StepSchedule> courses, int runs, long seed) {
        return of(Scenario.running(roster, now, courses, Odds.USUAL), runs, seed, () -> {});
    }

    /**
     * Forecasts a scenario.
     *
     * @param progressCallback called after each simulation, possibly from several threads
     */
    public static Forecast of(Scenario scenario, int runs, long seed, Runnable progress) {
        Simulated[] outcomes = new Simulated[runs];
        IntStream.range(0, runs).parallel().forEach(run -> {
            outcomes[run] = Simulator.run(scenario, seed + run);
            progress.run();
        });
        return of(scenario.roster(), List.of(outcomes));
    }

    private static Forecast of(Roster roster, List<Simulated> outcomes) {
        Map<String, Percentiles> waves = new LinkedHashMap<>();
        for (Wave wave : roster.program().waves()) {
            waves.put(wave.name(), percentiles(outcomes, one -> one.finishOf(wave.name())));
        }
        Map<ClusterName, Percentiles> starts = new LinkedHashMap<>();
        Map<ClusterName, Percentiles> ends = new LinkedHashMap<>();
        for (Member member : roster.members()) {
            starts.put(member.cluster(), percentiles(outcomes, one -> one.start(member)));
            ends.put(member.cluster(), percentiles(outcomes, one -> one.end(member)));
        }
        int unfinished = (int)
                outcomes.stream().filter(outcome -> !outcome.left().isEmpty()).count();
        return new Forecast(percentiles(outcomes, Simulated::finish), waves, starts, ends, outcomes.size(), unfinished);
    }

    private static Percentiles percentiles(
            List<Simulated> outcomes, java.util.function.Function<Simulated, Optional<Instant>> moment) {
        return Percentiles.of(outcomes.stream()
                .mapToLong(outcome ->
                        moment.apply(outcome).map(Instant::getEpochSecond).orElse(Long.MAX_VALUE))
                .toArray());
    }
}
