package io.convoy.kafka.cutover;

import io.convoy.kafka.clients.ProducerSample;
import io.convoy.kafka.clients.ProducerTrace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows idempotent and transactional producers from the first poll of the cutover. Partitions remember a producer for a day after
 * it has stopped, so only one that writes counts as running. Pure.
 *
 * @param known by identity
 * @param writing those that wrote between the last two samples
 * @param failure why the latest sample is empty
 */
record ProducerWatch(
        Instant sampledAt, Map<String, Tracked> known, List<ProducerTrace> writing, Optional<String> failure) {

    /** @param appearance empty for a producer of the first sample */
    record Tracked(long position, Optional<Appearance> appearance) {}

    /** The two samples between which a producer wrote for the first time. */
    record Appearance(Instant after, Instant before) {}

    static ProducerWatch begin(ProducerSample sample, Instant now) {
        Map<String, Tracked> known = new HashMap<>();
        sample.traces().forEach(trace -> known.put(trace.identity(), new Tracked(trace.position(), Optional.empty())));
        return new ProducerWatch(now, known, List.of(), sample.failure());
    }

    ProducerWatch next(ProducerSample sample, Instant now) {
        if (sample.failure().isPresent()) {
            return new ProducerWatch(now, known, List.of(), sample.failure());
        }
        if (failure.isPresent() && known.isEmpty()) {
            return begin(sample, now);
        }
        Map<String, Tracked> current = new HashMap<>();
        List<ProducerTrace> wrote = new ArrayList<>();
        for (ProducerTrace trace : sample.traces()) {
            Tracked earlier = known.get(trace.identity());
            Optional<Appearance> appearance =
                    earlier == null ? Optional.of(new Appearance(sampledAt, now)) : earlier.appearance();
            current.put(trace.identity(), new Tracked(trace.position(), appearance));
            if (earlier == null || earlier.position() != trace.position()) {
                wrote.add(trace);
            }
        }
        return new ProducerWatch(now, current, wrote, Optional.empty());
    }

    Stream<ProducerTrace> findNotRestarted() {
        return writing.stream().filter(trace -> findAppearance(trace).isEmpty());
    }

    /** Finds the writing producers that may have started between these two times. */
    Stream<ProducerTrace> findStartedBetween(Instant from, Instant to) {
        return writing.stream().filter(trace -> findAppearance(trace)
                .filter(appearance ->
                        !appearance.after().isAfter(to) && !appearance.before().isBefore(from))
                .isPresent());
    }

    private Optional<Appearance> findAppearance(ProducerTrace trace) {
        return Optional.ofNullable(known.get(trace.identity())).flatMap(Tracked::appearance);
    }
}
