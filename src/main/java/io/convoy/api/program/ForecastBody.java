package io.convoy.api.program;

import io.convoy.simulation.forecast.ChainLink;
import io.convoy.wave.service.ForecastService;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The forecast of when the migration of the whole fleet will end, computed by repeated simulation.
 *
 * @param end when the last migration ends
 * @param waves when each wave (a group of clusters that migrate together) ends, by its name
 * @param criticalChain the critical path: the sequence of migrations and waits that determines the end if every step
 *     takes its expected time
 * @param runs the number of simulations
 * @param unfinished the number of simulations in which some cluster never finished
 * @param left the clusters that would never finish under current conditions, each with the reason
 */
public record ForecastBody(
        Finish end,
        Map<String, Finish> waves,
        List<ChainLink> criticalChain,
        int runs,
        int unfinished,
        Map<String, String> left) {

    /** The P50, P80 and P90 of an end time. Each is an instant or {@code never}. */
    public record Finish(String p50, String p80, String p90) {
        static Finish of(ForecastService.FinishPercentiles finish) {
            return new Finish(formatInstant(finish.p50()), formatInstant(finish.p80()), formatInstant(finish.p90()));
        }

        private static String formatInstant(Optional<Instant> instant) {
            return instant.map(Instant::toString).orElse("never");
        }
    }

    static ForecastBody of(ForecastService.ProgramOutlook outlook) {
        Map<String, Finish> waves = new LinkedHashMap<>();
        outlook.waves().forEach((wave, finish) -> waves.put(wave, Finish.of(finish)));
        return new ForecastBody(
                Finish.of(outlook.end()),
                waves,
                outlook.criticalChain(),
                outlook.runs(),
                outlook.unfinished(),
                outlook.left());
    }
}
