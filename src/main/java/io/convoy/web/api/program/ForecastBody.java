package io.convoy.web.api.program;

import io.convoy.program.scheduling.service.ForecastSnapshot;
import io.convoy.program.scheduling.service.ProgramSchedule;
import io.convoy.program.simulation.forecast.ChainLink;
import io.convoy.program.simulation.forecast.MonteCarloForecast;
import io.convoy.program.simulation.forecast.TimeAnalysis;
import io.convoy.program.simulation.forecast.TimePercentiles;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The forecast of when the fleet's migration and each of its waves will end, from a Monte Carlo simulation.
 *
 * @param runs the number of simulations
 * @param unfinished the number of simulations in which some cluster never finished
 * @param left the reason why a cluster would never finish, by cluster name
 * @param deadlineChance the share of simulations that ended by the deadline, from 0 to 1, if a deadline is set
 * @param analysis where the time goes and what would save most; servers up to 0.4.0 omit it
 */
public record ForecastBody(
        Finish end,
        Map<String, Finish> waves,
        List<ChainLink> criticalChain,
        int runs,
        int unfinished,
        Map<String, String> left,
        Optional<Double> deadlineChance,
        Optional<TimeAnalysis> analysis) {

    /**
     * The percentiles of a simulated end time, each as an instant or {@code never}.
     *
     * @param scheduled the end if every step takes its expected time, which is the date that the other API endpoints
     *     show
     */
    public record Finish(String p50, String p80, String p90, Optional<Instant> scheduled) {

        static Finish of(TimePercentiles finish, Optional<Instant> scheduled) {
            return new Finish(
                    formatInstant(finish.p50()), formatInstant(finish.p80()), formatInstant(finish.p90()), scheduled);
        }

        private static String formatInstant(Instant instant) {
            return instant.equals(Instant.MAX) ? "never" : instant.toString();
        }
    }

    static ForecastBody of(ForecastSnapshot snapshot) {
        MonteCarloForecast forecast = snapshot.forecast();
        ProgramSchedule schedule = snapshot.source().schedule();
        Map<String, Finish> waves = new LinkedHashMap<>();
        forecast.waves()
                .forEach((wave, finish) -> waves.put(
                        wave, Finish.of(finish, schedule.findWave(wave).flatMap(ProgramSchedule.WaveDates::end))));
        Map<String, String> left = new TreeMap<>();
        schedule.clusters().forEach(dates -> dates.neverBecause()
                .ifPresent(reason -> left.put(dates.cluster().value(), reason.toString())));
        return new ForecastBody(
                Finish.of(forecast.end(), schedule.end()),
                waves,
                snapshot.criticalChain().links(),
                forecast.simulationCount(),
                forecast.unfinishedCount(),
                left,
                forecast.deadlineChance(),
                Optional.of(snapshot.analysis()));
    }
}
