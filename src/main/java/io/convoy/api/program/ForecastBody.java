package io.convoy.api.program;

import io.convoy.simulation.forecast.ChainLink;
import io.convoy.wave.people.Forecasts;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * When the program is likely to end.
 *
 * @param criticalChain who waits for whom until the end, when every step takes what is expected
 * @param runs how many programs were simulated
 * @param unfinished in how many of them some cluster never ended
 * @param left clusters that would never end as things are, and what keeps them
 */
public record ForecastBody(
        Finish end,
        Map<String, Finish> waves,
        List<ChainLink> criticalChain,
        int runs,
        int unfinished,
        Map<String, String> left) {

    /** The instant with a probability of 50, 80 and 90 %, or {@code never}. */
    public record Finish(String p50, String p80, String p90) {
        static Finish of(Forecasts.Finish finish) {
            return new Finish(text(finish.p50()), text(finish.p80()), text(finish.p90()));
        }

        private static String text(Optional<Instant> instant) {
            return instant.map(Instant::toString).orElse("never");
        }
    }

    static ForecastBody of(Forecasts.Outlook outlook) {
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
