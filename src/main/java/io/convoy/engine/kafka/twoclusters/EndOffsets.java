package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records, for each topic of one cluster, the time since which its end offsets have been unchanged. It is stored with
 * the run, so that later steps continue from the offsets that earlier steps read. End offsets only grow, so no write
 * between two polls is missed, however far apart they are.
 *
 * @param firstRead the time when the run first read this cluster's end offsets
 */
public record EndOffsets(Instant firstRead, Map<String, TopicEnd> topics) {

    private static final Duration TIME_TO_STOP_WRITING = Duration.ofMinutes(30);

    private static final NoteKey<TopicIds> TOPIC_IDS_KEY = new NoteKey<>("kafka/topic-ids", TopicIds.class);
    private static final NoteKey<EndOffsets> KEY = new NoteKey<>("kafka/end-offsets", EndOffsets.class);

    /**
     * The last known end of one topic.
     *
     * @param end the sum of its partitions' end offsets
     * @param since the time when this end was first seen
     * @param wasDrained whether consumer groups were seen to have read the topic up to this end; it is stored because
     *     their committed offsets may expire
     */
    public record TopicEnd(long end, Instant since, boolean wasDrained) {}

    record TopicIds(Map<String, String> ids) {}

    public EndOffsets {
        topics = Collections.unmodifiableMap(new TreeMap<>(topics));
    }

    /**
     * Updates the end offsets that the run has stored, along with the time at which each topic last changed, and
     * returns the result. A topic that is seen for the first time counts as having changed now.
     */
    public static EndOffsets observe(
            String datacenter, Map<PartitionId, LogSpan> logs, Set<String> drainedTopics, StepContext context) {
        NoteKey<EndOffsets> key = noteKey(datacenter);
        Optional<EndOffsets> previous = context.notes().find(key);
        Map<String, TopicEnd> topics = new HashMap<>();
        new ConsumptionSnapshot(logs, List.of()).endOffsetSums().forEach((name, end) -> {
            TopicEnd topicEnd = previous.map(note -> note.topics().get(name))
                    .filter(topic -> topic.end() == end)
                    .orElseGet(() -> new TopicEnd(end, context.now(), false));
            topics.put(
                    name, new TopicEnd(end, topicEnd.since(), topicEnd.wasDrained() || drainedTopics.contains(name)));
        });
        EndOffsets updated = new EndOffsets(previous.map(EndOffsets::firstRead).orElse(context.now()), topics);
        if (!previous.equals(Optional.of(updated))) {
            context.notes().put(key, updated);
        }
        return updated;
    }

    /**
     * Forgets the stored ends of topics whose ids have changed, because a recreated topic can reach the end up to which
     * the old one was drained. Call it between reading the offsets and {@link #observe}.
     */
    public static void forgetRecreatedTopics(String datacenter, Map<String, String> topicIds, RunNotes notes) {
        NoteKey<TopicIds> idsKey = TOPIC_IDS_KEY.child(datacenter);
        Map<String, String> knownIds =
                new TreeMap<>(notes.find(idsKey).map(TopicIds::ids).orElse(Map.of()));
        notes.find(noteKey(datacenter)).ifPresent(stored -> {
            Map<String, TopicEnd> kept = new HashMap<>(stored.topics());
            topicIds.forEach((topic, id) -> {
                if (!knownIds.getOrDefault(topic, id).equals(id)) {
                    kept.remove(topic);
                }
            });
            notes.put(noteKey(datacenter), new EndOffsets(stored.firstRead(), kept));
        });
        knownIds.putAll(topicIds);
        notes.put(idsKey, new TopicIds(knownIds));
    }

    private static NoteKey<EndOffsets> noteKey(String datacenter) {
        return KEY.child(datacenter);
    }

    /** Returns for how long no topic has changed. */
    Duration quietDuration(Instant now) {
        return Duration.between(
                topics.values().stream()
                        .map(TopicEnd::since)
                        .max(Comparator.naturalOrder())
                        .orElse(firstRead),
                now);
    }

    /** Lists the topics that were seen to grow or to appear within this period. */
    public List<String> listChangedWithin(Duration period, Instant now) {
        return topics.entrySet().stream()
                .filter(topic -> topic.getValue().since().isAfter(firstRead)
                        && topic.getValue().since().plus(period).isAfter(now))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Describes how much of the required time without writes has passed, and names the topics that were written in it. */
    String describeQuietTime(String datacenter, Duration required, Instant now) {
        List<String> changedTopics = listChangedWithin(required, now);
        String quietText =
                "Nothing was written for " + quietDuration(now).toSeconds() + " of " + required.toSeconds() + " s";
        return changedTopics.isEmpty()
                ? quietText
                : "Producers still write to " + datacenter + ": topics "
                        + MigrationBlocker.abbreviateList(changedTopics) + ". " + quietText;
    }

    /** Adds a warning to a wait for quiet if producers have written long after it began, because it may then never end. */
    Outcome warnOfLastingWrites(Progress progress, Duration delay, String datacenter, StepContext context) {
        Outcome.Waiting wait = new Outcome.Waiting(progress, delay);
        List<String> written = listChangedWithin(
                Collections.min(List.of(
                        TIME_TO_STOP_WRITING,
                        Duration.between(context.attemptStarted().plus(TIME_TO_STOP_WRITING), context.now()))),
                context.now());
        return written.isEmpty()
                ? wait
                : wait.addCondition(
                        RunCode.CLIENTS_REMAIN
                                .toCondition("Producers still write to " + datacenter + ": topics "
                                        + MigrationBlocker.abbreviateList(written))
                                .withEffect(Effect.WARN)
                                .withRemedy(
                                        "Move or stop the producers of these topics. The quiet time starts again with each record."));
    }

    public boolean wasDrained(String topic) {
        return Optional.ofNullable(topics.get(topic))
                .filter(TopicEnd::wasDrained)
                .isPresent();
    }

    /** Returns whether none of the topics has ever received a record. */
    public boolean isUnused() {
        return topics.values().stream().allMatch(topic -> topic.end() == 0);
    }

    /**
     * Returns the end offsets as a table for the run's report.
     *
     * @param method how the values were measured
     * @param blindSpots what the measurement cannot detect
     */
    public Measurement toMeasurement(String title, String method, List<String> blindSpots, Instant now) {
        List<List<String>> rows = topics.entrySet().stream()
                .map(topic -> List.of(
                        topic.getKey(),
                        String.valueOf(topic.getValue().end()),
                        topic.getValue().since().truncatedTo(ChronoUnit.SECONDS).toString()))
                .toList();
        return new Measurement(
                title, now, method, List.of("topic", "sum of end offsets", "unchanged since"), rows, blindSpots);
    }
}
