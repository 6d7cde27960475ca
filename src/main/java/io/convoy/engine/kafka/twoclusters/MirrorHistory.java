package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The ids and offsets of the mirrored topics, stored with the run from the start of MirrorMaker on. It remembers which
 * copies are incomplete, because MirrorMaker's own offsets show no trace of that later.
 *
 * @param since the time of the first reading
 * @param initialCopy whether MirrorMaker has yet to catch up for the first time
 * @param uncompared the topics with no known problem whose keys are still being compared
 */
public record MirrorHistory(
        Instant since, boolean initialCopy, Map<String, TopicHistory> topics, Optional<Set<String>> uncompared) {

    /** What the operator can do about an incomplete copy. */
    public static final String REMEDY =
            "MirrorMaker does not repair an incomplete copy: roll back and start again while"
                    + " that is possible, or have the topic's owner restore the missing records in the destination.";

    /** What the operator can do about a copy whose keys are still being compared. */
    public static final String COMPARISON_REMEDY =
            "Wait until Convoy has compared the keys; the step continues by itself.";

    private static final NoteKey<MirrorHistory> KEY = new NoteKey<>("kafka/mirror-history", MirrorHistory.class);

    public MirrorHistory {
        topics = Collections.unmodifiableMap(new TreeMap<>(topics));
    }

    static Optional<MirrorHistory> find(RunNotes notes) {
        return notes.find(KEY);
    }

    /** Returns whether the stored history, if there is one, is still in the initial copy. */
    static boolean isInitialCopy(RunNotes notes) {
        return notes.find(KEY).filter(MirrorHistory::initialCopy).isPresent();
    }

    /** Adds a reading to the run's history, updates the run's report, and returns the result. */
    public static MirrorHistory observe(MirrorReading reading, boolean isInitialCopy, StepContext context) {
        Optional<MirrorHistory> previous = context.notes().find(KEY);
        Map<String, TopicHistory> topics =
                new TreeMap<>(previous.map(MirrorHistory::topics).orElse(Map.of()));
        Map<String, List<PartitionHistory.Reading>> readings = reading.groupByTopic();
        topics.replaceAll((name, topic) -> readings.containsKey(name) ? topic : topic.withMissing(true));
        MirrorDamageDetector detector = new MirrorDamageDetector(reading, isInitialCopy, context.now());
        MirrorDamageDetector initialDetector = new MirrorDamageDetector(reading, true, context.now());
        Set<String> repeated = RepeatedCopies.load(context.notes())
                .select(RepeatedCopies.Stage.CATCHING_UP)
                .keySet();
        readings.forEach((name, partitions) -> {
            TopicHistory history = previous.isEmpty()
                    ? MirrorDamageDetector.begin(partitions)
                    : topics.getOrDefault(name, TopicHistory.NEW);
            topics.put(name, (repeated.contains(name) ? initialDetector : detector).update(name, history, partitions));
        });
        MissedTombstoneDetector.Result tombstones =
                new MissedTombstoneDetector(reading, context.notes(), context.now()).detect(topics, isInitialCopy);
        tombstones
                .problems()
                .forEach((name, problem) -> topics.computeIfPresent(name, (key, topic) -> topic.addDoubt(problem)));
        Set<String> uncompared = new TreeSet<>(tombstones.suspects());
        uncompared.removeIf(
                name -> Objects.requireNonNull(topics.get(name)).findProblem().isPresent());
        MirrorHistory updated = new MirrorHistory(
                previous.map(MirrorHistory::since).orElse(context.now()),
                isInitialCopy,
                topics,
                Optional.of(uncompared));
        context.notes().put(KEY, updated);
        context.notes().putMeasurement(KEY.text(), updated.toMeasurement(context.now()));
        return updated;
    }

    /** Replaces the history of a topic whose copy is new and empty in this reading. */
    static void beginAgain(String topic, MirrorReading reading, StepContext context) {
        MirrorHistory known = find(context.notes()).orElseThrow();
        Map<String, TopicHistory> topics = new TreeMap<>(known.topics);
        topics.compute(topic, (name, faulty) -> Optional.ofNullable(
                        reading.groupByTopic().get(name))
                .map(MirrorDamageDetector::begin)
                .orElse(null));
        context.notes().put(KEY, new MirrorHistory(known.since, known.initialCopy, topics, known.uncompared));
        observe(reading, known.initialCopy, context);
    }

    /** Returns, for each topic of the source whose copy is or may be incomplete, the reason. */
    public Map<String, String> describeIncompleteCopies() {
        Map<String, String> problems = describeProblems();
        problems.keySet()
                .removeIf(name -> Objects.requireNonNull(topics.get(name)).missing());
        return problems;
    }

    /** Lists the topics whose copies are incomplete for good, including those that were recreated since the last reading. */
    public static Set<String> listBrokenCopies(TopicLogs source, RunNotes notes) {
        Map<String, TopicHistory> topics =
                new TreeMap<>(find(notes).map(MirrorHistory::topics).orElse(Map.of()));
        Map<String, String> ids = source.readTopicIds();
        topics.entrySet()
                .removeIf(topic -> topic.getValue().damage().isEmpty()
                        && !MirrorDamageDetector.hasChanged(
                                topic.getValue().sourceId(), ids.getOrDefault(topic.getKey(), TopicLogs.NO_ID)));
        return topics.keySet();
    }

    /** Returns whether nothing but an unfinished comparison of keys speaks against the topic's copy. */
    public boolean isBeingCompared(String topic) {
        return uncompared.orElse(Set.of()).contains(topic);
    }

    private Map<String, String> describeProblems() {
        Map<String, String> problems = new TreeMap<>();
        uncompared
                .orElse(Set.of())
                .forEach(
                        name -> problems.put(
                                name,
                                "Its copy may have lagged for longer than delete.retention.ms. Wait until Convoy has compared its keys"));
        topics.forEach((name, topic) -> topic.findProblem().ifPresent(problem -> problems.put(name, problem)));
        return problems;
    }

    /** Describes the limit of a source without topic ids; empty if it has them. */
    Optional<String> describeMissingIds() {
        return topics.values().stream()
                        .anyMatch(topic ->
                                topic.damage().isEmpty() && topic.sourceId().equals(TopicLogs.NO_ID))
                ? Optional.of(
                        "The source reports no topic ids, which Kafka 2.8 introduced. A recreated topic is seen only"
                                + " if it was missing, or had fewer offsets, at a reading")
                : Optional.empty();
    }

    private Measurement toMeasurement(Instant now) {
        List<String> blindSpots = new ArrayList<>(
                List.of(
                        "A topic that was recreated before Convoy first read it is not seen.",
                        "Records that were removed and skipped between two readings are seen only if the copy grew by fewer"
                                + " offsets than the source, and never in compacted or transactional topics or before Kafka 2.8.",
                        "Records from before the move that expired during the initial copy, and those of Kafka Streams'"
                                + " repartition topics, are left out. So are newer records that expired then, once all groups had passed them."));
        describeMissingIds().ifPresent(limit -> blindSpots.add(limit + "."));
        return new Measurement(
                "Recreated topics and records that MirrorMaker skipped",
                now,
                "The ids and offsets of " + Plurals.format(topics.size(), "topic")
                        + " were read repeatedly in both clusters from " + since.truncatedTo(ChronoUnit.SECONDS)
                        + " on. The table lists the incomplete copies.",
                List.of("topic", "finding"),
                describeProblems().entrySet().stream()
                        .map(problem -> List.of(problem.getKey(), problem.getValue()))
                        .toList(),
                blindSpots);
    }
}
