package io.convoy.engine.kafka.guards;

import static java.util.Objects.requireNonNull;

import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.offsets.ContentSampler;
import io.convoy.engine.kafka.twoclusters.MirrorReading;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The content samples that precede the deletion of a mirrored source. They are stored with the run, so that a large
 * cluster is sampled over several polls. A topic is sampled again when it has grown, or when its sample has expired.
 */
record ContentSamples(Map<String, TopicSample> topics) {
    private static final NoteKey<ContentSamples> KEY = new NoteKey<>("kafka/content-samples", ContentSamples.class);
    private static final int PARTITIONS_PER_POLL = 500;
    private static final Duration EXPECTED_DELAY = Duration.ofMinutes(5);
    private static final Duration VALIDITY = Duration.ofDays(1);
    private static final Duration VALIDITY_OF_DIFFERENCE = Duration.ofMinutes(5);

    /**
     * The sample of one topic.
     *
     * @param copied the sum of the offsets up to which its partitions had been copied
     */
    record TopicSample(long copied, int partitions, Instant at, ContentSampler.Result result) {
        private boolean isValid(long copiedNow, Instant now) {
            return copied == copiedNow
                    && now.isBefore(at.plus(result.difference().isPresent() ? VALIDITY_OF_DIFFERENCE : VALIDITY));
        }
    }

    /** The differences by topic, and the topics that still lack a sample. */
    record Verdict(Map<String, String> differences, List<String> remaining) {
        Optional<Outcome> awaitRemaining() {
            return remaining.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Outcome.waiting(
                            "Convoy compares sampled records of " + MigrationBlocker.abbreviateList(remaining)
                                    + " with their copies",
                            Duration.ofSeconds(1)));
        }
    }

    /**
     * Samples further topics.
     *
     * @param isExempt selects the topics whose copies are already known to be incomplete
     */
    static Verdict advance(
            ContentSampler sampler, MirrorReading reading, Predicate<String> isExempt, StepContext context) {
        Map<String, Long> copied = new TreeMap<>();
        Map<String, Integer> partitions = new HashMap<>();
        reading.logs().forEach((partition, log) -> {
            long offset = reading.findCopiedOffset(partition).orElse(0L);
            if (offset > log.start() && !isExempt.test(partition.topic())) {
                copied.merge(partition.topic(), offset, Long::sum);
                partitions.merge(partition.topic(), 1, Integer::sum);
            }
        });
        Map<String, TopicSample> samples = new TreeMap<>(
                context.notes().find(KEY).map(ContentSamples::topics).orElse(Map.of()));
        // The sample of an exempt topic stays in the report, since it may be the reason for the exemption.
        samples.entrySet()
                .removeIf(sample -> copied.containsKey(sample.getKey())
                        && !sample.getValue().isValid(requireNonNull(copied.get(sample.getKey())), context.now()));

        Set<String> batch = new TreeSet<>();
        int batchSize = 0;
        for (String topic : copied.keySet()) {
            if (batchSize < PARTITIONS_PER_POLL && !samples.containsKey(topic)) {
                batch.add(topic);
                batchSize += requireNonNull(partitions.get(topic));
            }
        }
        if (!batch.isEmpty()) {
            sampler.compareOriginals(batch)
                    .forEach((topic, result) -> samples.put(
                            topic,
                            new TopicSample(
                                    requireNonNull(copied.get(topic)),
                                    requireNonNull(partitions.get(topic)),
                                    context.now(),
                                    result)));
            ContentSamples updated = new ContentSamples(Map.copyOf(samples));
            context.notes().put(KEY, updated);
            context.notes().putMeasurement(KEY.text(), updated.toMeasurement(context.now()));
        }
        samples.keySet().retainAll(copied.keySet());
        Map<String, String> differences = new TreeMap<>();
        samples.forEach(
                (topic, sample) -> sample.result().difference().ifPresent(detail -> differences.put(topic, detail)));
        if (context.now().isAfter(context.attemptStarted().plus(EXPECTED_DELAY))) {
            batch.stream()
                    .filter(topic -> !samples.containsKey(topic))
                    .forEach(topic -> differences.put(
                            topic,
                            "Its records cannot be compared while its copy is missing or has an open transaction"));
        }
        return new Verdict(
                differences,
                copied.keySet().stream()
                        .filter(topic -> !samples.containsKey(topic))
                        .toList());
    }

    private Measurement toMeasurement(Instant now) {
        List<List<String>> rows = new ArrayList<>();
        new TreeMap<>(topics)
                .forEach((topic, sample) -> rows.add(List.of(
                        topic,
                        String.valueOf(sample.partitions()),
                        String.valueOf(sample.result().equal()),
                        String.valueOf(sample.result().absent()),
                        sample.result().difference().orElse(""))));
        return new Measurement(
                "Contents of sampled records and their copies",
                now,
                "In every partition with records, the last 20 offsets and, from 80 offsets on, 20 records from the middle were"
                        + " compared by their order and by a hash of key, value, headers and timestamp.",
                List.of("topic", "partitions", "equal records", "not found", "difference"),
                rows,
                List.of(
                        "Records outside the sample, and additional records in the destination, are not seen.",
                        "A record that retention or compaction may have removed from the destination is no difference.",
                        "Nor is one that is not among the next 200,000 records of a partition to which producers have moved.",
                        "Timestamps that the destination's brokers have set are not compared."));
    }
}
