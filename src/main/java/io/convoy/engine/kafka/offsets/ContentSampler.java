package io.convoy.engine.kafka.offsets;

import static java.util.Objects.requireNonNull;

import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the keys, values, headers, timestamps and order of some records of every partition with their copies. */
public record ContentSampler(MirrorRoute route, TopicLogs source, TopicLogs destination) {

    private static final int MAX_COMPARISONS = 4;
    /**
     * The comparison of one topic.
     *
     * @param absent the number of sampled records that the other cluster does not have
     * @param difference describes an absent record that retention and compaction do not explain
     */
    public record Result(int equal, int absent, Optional<String> difference) {
        private Result plus(Result other) {
            return new Result(equal + other.equal, absent + other.absent, difference.or(other::difference));
        }
    }

    /**
     * Looks for the newest copied records of the source, and for some from the middle of each partition, in the
     * destination. Topics that have to wait for MirrorMaker are left out.
     */
    public Map<String, Result> compareOriginals(Set<String> topics) {
        return compare(topics, true);
    }

    /**
     * Lists the topics of the destination to which a client may have written: those with another producer than
     * MirrorMaker, those whose newest records are not found in the source, and those that the run remembers.
     */
    public Set<String> listTopicsWithOwnRecords(RunNotes notes) {
        Map<PartitionId, LogSpan> logs = new HashMap<>(destination.readLogs());
        logs.values().removeIf(LogSpan::isEmpty);
        Set<String> topics =
                logs.keySet().stream().map(PartitionId::topic).collect(Collectors.toCollection(TreeSet::new));
        Set<String> originals = topics.stream()
                .flatMap(topic -> route.findOriginal(topic).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        // A comparison has no result if MirrorMaker commits between the readings of its offsets and of the copy.
        for (int attempt = 0; attempt < MAX_COMPARISONS && !originals.isEmpty(); attempt++) {
            compare(originals, false).forEach((topic, result) -> {
                originals.remove(topic);
                if (result.difference().isEmpty()) {
                    topics.remove(route.prefix() + topic);
                }
            });
        }
        topics.addAll(destination.listTopicsWithOtherProducers(logs.keySet(), route.source()));
        topics.addAll(new OwnRecordScanner(route, source, destination, notes)
                .refresh(topic -> true)
                .listWrittenTopics());
        return topics;
    }

    Map<String, Result> compare(Set<String> topics, boolean isForward) {
        OffsetTranslator translator = new OffsetTranslator(route, source, destination, isForward);
        OffsetTranslator.Partitions partitions = translator.readPartitions(topics);
        List<LogPosition> positions = partitions.mirrored().stream()
                .flatMap(ContentSampler::choosePositions)
                .toList();
        Map<LogPosition, TranslatedOffset> starts = translator.translate(positions);
        List<RecordSample> samples = positions.stream()
                .filter(starts::containsKey)
                .map(position -> new RecordSample(position, requireNonNull(starts.get(position))))
                .toList();
        translator.runAll(samples);

        Map<String, Result> results = new TreeMap<>();
        partitions
                .mirrored()
                .forEach(partition ->
                        results.put(partition.original().id().topic(), new Result(0, 0, Optional.empty())));
        samples.forEach(sample -> results.merge(sample.topic(), sample.result(), Result::plus));
        positions.stream()
                .filter(position -> !starts.containsKey(position))
                .forEach(position ->
                        results.remove(position.partition().original().id().topic()));
        return results;
    }

    private static Stream<LogPosition> choosePositions(MirroredPartition partition) {
        long start = partition.from().bounds().start();
        long end = partition.ends().from();
        if (end <= start) {
            return Stream.empty();
        }
        LogPosition newest = new LogPosition(partition, end - RecordSample.RECORDS);
        return partition.isForward() && end - start >= 4 * RecordSample.RECORDS
                ? Stream.of(new LogPosition(partition, (start + end) / 2), newest)
                : Stream.of(newest);
    }
}
