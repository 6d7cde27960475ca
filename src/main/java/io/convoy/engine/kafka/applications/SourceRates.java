package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The run note with the {@link GrowthRate} of the source's topics.
 *
 * @param ends the sum of each topic's end offsets
 */
record SourceRates(Instant at, Map<String, Long> ends, Map<String, GrowthRate> rates) {

    private static final NoteKey<SourceRates> KEY = new NoteKey<>("kafka/source-rates", SourceRates.class);

    static Map<String, GrowthRate> load(RunNotes notes) {
        return notes.find(KEY).map(SourceRates::rates).orElse(Map.of());
    }

    static void observe(ConsumptionSnapshot source, StepContext context) {
        SourceRates known = context.notes().find(KEY).orElse(new SourceRates(Instant.EPOCH, Map.of(), Map.of()));
        Duration elapsed = Duration.between(known.at, context.now());
        if (elapsed.compareTo(GrowthRate.MIN_READING) < 0) {
            return;
        }
        Map<String, Long> ends = source.endOffsetSums();
        Map<String, GrowthRate> rates = new TreeMap<>();
        ends.forEach((topic, end) -> Optional.ofNullable(known.ends.get(topic))
                .ifPresent(before -> rates.put(
                        topic,
                        known.rates
                                .getOrDefault(topic, GrowthRate.UNKNOWN)
                                .add(end - before, elapsed, GrowthRate.USUAL_HORIZON))));
        context.notes().put(KEY, new SourceRates(context.now(), ends, rates));
    }
}
