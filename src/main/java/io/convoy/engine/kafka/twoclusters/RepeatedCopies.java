package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The topics that are copied again, because they were recreated in the source or their copies keep deleted keys. Each topic id gets one
 * attempt: a copy that takes longer than the tombstones live would otherwise be repeated for ever.
 */
public record RepeatedCopies(Map<String, RepeatedCopy> topics) {
    private static final NoteKey<RepeatedCopies> KEY = new NoteKey<>("kafka/repeated-copies", RepeatedCopies.class);

    enum Stage {
        /** MirrorMaker leaves the topic out, while an empty copy takes the place of the faulty one. */
        REPLACING,
        CATCHING_UP,
        COMPLETE,
        /** The faulty copy may be in use, and stays. */
        CANCELLED
    }

    enum Cause {
        RECREATED,
        MISSED_TOMBSTONES
    }

    record RepeatedCopy(Stage stage, Cause cause, String sourceId, String faultyCopyId) {
        String describeCause() {
            return cause == Cause.RECREATED
                    ? "It was deleted and created again in the source"
                    : "Its copy kept keys that were deleted in the source";
        }
    }

    public static RepeatedCopies load(RunNotes notes) {
        return notes.find(KEY).orElseGet(() -> new RepeatedCopies(Map.of()));
    }

    /** Records the intent to replace those faulty copies that no client needs. It changes nothing in the clusters. */
    public static void plan(MirrorHistory history, MirrorReading reading, MirrorRoute route, StepContext context) {
        for (String topic : history.describeIncompleteCopies().keySet()) {
            RepeatedCopy earlier = load(context.notes()).topics.get(topic);
            if (earlier == null
                    || (earlier.stage() != Stage.REPLACING
                            && !earlier.sourceId().equals(reading.sourceId(topic)))) {
                findCause(topic, Objects.requireNonNull(history.topics().get(topic)), reading, context.notes())
                        .filter(cause -> new UnusedCopyCheck(route, reading, context).isUnused(topic, cause))
                        .ifPresent(cause -> save(
                                topic,
                                new RepeatedCopy(
                                        Stage.REPLACING, cause, reading.sourceId(topic), reading.copyId(topic)),
                                context));
            }
        }
    }

    /** After a gap or a truncation, the copy may have records that the source has lost. A copy with another id may be an operator's work. */
    private static Optional<Cause> findCause(
            String topic, TopicHistory history, MirrorReading reading, RunNotes notes) {
        if (history.copyId().equals(TopicLogs.NO_ID) || !history.copyId().equals(reading.copyId(topic))) {
            return Optional.empty();
        }
        if (MirrorDamageDetector.hasChanged(history.sourceId(), reading.sourceId(topic))) {
            return Optional.of(Cause.RECREATED);
        }
        boolean hasGap = history.damage().isPresent()
                || history.partitions().stream()
                        .anyMatch(partition -> partition.gapSince().isPresent()
                                || partition.gapEnd().isPresent());
        return !hasGap
                        && MissedTombstoneDetector.hasFoundDeletedKeys(
                                topic, history.partitions().size(), notes)
                ? Optional.of(Cause.MISSED_TOMBSTONES)
                : Optional.empty();
    }

    Map<String, RepeatedCopy> select(Stage... stages) {
        Map<String, RepeatedCopy> selected = new TreeMap<>(topics);
        selected.values().removeIf(copy -> !List.of(stages).contains(copy.stage()));
        return selected;
    }

    Map<String, RepeatedCopy> selectUnfinished() {
        return select(Stage.REPLACING, Stage.CATCHING_UP);
    }

    public boolean hasWork() {
        return !selectUnfinished().isEmpty();
    }

    /** Returns the topics that MirrorMaker must leave out now, in the syntax of its settings. */
    String toExclusionFilter() {
        List<String> replaced = List.copyOf(select(Stage.REPLACING).keySet());
        return InternalTopics.PATTERN + (replaced.isEmpty() ? "" : "," + MirrorSettings.toTopicFilter(replaced));
    }

    static void enter(String topic, Stage stage, StepContext context) {
        RepeatedCopy copy = Objects.requireNonNull(load(context.notes()).topics.get(topic));
        save(topic, new RepeatedCopy(stage, copy.cause(), copy.sourceId(), copy.faultyCopyId()), context);
    }

    private static void save(String topic, RepeatedCopy copy, StepContext context) {
        Map<String, RepeatedCopy> topics = new TreeMap<>(load(context.notes()).topics);
        topics.put(topic, copy);
        context.notes().put(KEY, new RepeatedCopies(topics));
        context.notes()
                .putMeasurement(
                        KEY.text(),
                        new Measurement(
                                "Topics that were copied again",
                                context.now(),
                                "A faulty copy was deleted only if no client had been asked to use it, and none was seen to use it.",
                                List.of("topic", "reason", "id of the faulty copy", "state"),
                                topics.entrySet().stream()
                                        .map(entry -> List.of(
                                                entry.getKey(),
                                                entry.getValue().describeCause(),
                                                entry.getValue().faultyCopyId(),
                                                entry.getValue().stage().name()))
                                        .toList(),
                                List.of(
                                        "Undeclared consumers without a group are not seen, and undeclared producers without idempotence not always.")));
    }
}
