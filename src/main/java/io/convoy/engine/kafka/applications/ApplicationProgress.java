package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.applications.OffsetProgress.Trend;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The run note with what a released application has done in the destination.
 *
 * @param isStarted whether its owner has said that it runs there
 * @param isProcessor whether its output depends on its input
 */
record ApplicationProgress(
        String name,
        Instant at,
        boolean isStarted,
        boolean isProcessor,
        List<GroupProgress> groups,
        List<TopicProgress> topics) {

    static final String OBJECTION_TYPE = "progress";

    private static final NoteKey<ApplicationProgress> KEY =
            new NoteKey<>("kafka/application-progress", ApplicationProgress.class);

    /**
     * The commits of one group.
     *
     * @param topics the destination's topics that it is expected to read
     */
    record GroupProgress(String name, Set<String> topics, Instant advancedAt, OffsetProgress commits) {}

    /**
     * The growth of one topic.
     *
     * @param isAbandoned whether its other writers have moved
     * @param sourceEnd the sum of its end offsets in the source
     * @param copiedReadings how many readings have found that end copied, up to the number that is needed
     */
    record TopicProgress(String name, boolean isAbandoned, long sourceEnd, int copiedReadings, OffsetProgress growth) {}

    static Optional<ApplicationProgress> find(RunNotes notes, String application) {
        return notes.find(KEY.child(application));
    }

    static List<ApplicationProgress> listIn(RunNotes notes) {
        return notes.findAll(KEY);
    }

    static void remove(RunNotes notes, String application) {
        notes.remove(KEY.child(application));
    }

    void storeIn(RunNotes notes) {
        notes.put(KEY.child(name), this);
    }

    /** Returns one part for each group and topic, under its name, for clients that have nothing else in common. */
    Stream<ApplicationProgress> split() {
        return Stream.concat(
                groups.stream()
                        .map(group ->
                                new ApplicationProgress(group.name(), at, isStarted, false, List.of(group), List.of())),
                topics.stream()
                        .map(topic -> new ApplicationProgress(
                                topic.name(), at, isStarted, false, List.of(), List.of(topic))));
    }

    /** Returns the worst trend of its groups and topics. Those that were idle in the source count only if they advance. */
    Trend judge(StepContext context) {
        Trend worst = streamOffsets()
                .filter(progress ->
                        progress.hasAdvanced() || progress.expectation().isPresent())
                .map(OffsetProgress::judge)
                .max(Comparator.naturalOrder())
                .orElse(Trend.UNOBSERVED);
        boolean isPartlySeen = (!groups.isEmpty() && listGroups(Trend.ADVANCING).isEmpty())
                || (!topics.isEmpty() && listTopics(Trend.ADVANCING).isEmpty());
        boolean isUnobserved = worst == Trend.ADVANCING
                ? isPartlySeen
                : StepObjections.isWaived(context, toObjection("").name());
        return isUnobserved ? Trend.UNOBSERVED : worst;
    }

    /** Describes the wait for progress that is newer than a hold or an outage of Convoy. It ends with an advance or a stall. */
    Optional<String> describeOutdated(String destination, StepContext context) {
        return streamOffsets().anyMatch(OffsetProgress::isOutdated)
                        && !StepObjections.isWaived(context, toObjection("").name())
                ? Optional.of("Waits for new progress of " + name + " in " + destination
                        + ", after a gap in Convoy's readings")
                : Optional.empty();
    }

    /** Returns whether records have waited for a group's first commit for longer than a start takes. Its timeout may be much longer. */
    boolean isFirstCommitLate() {
        return groups.stream()
                .map(GroupProgress::commits)
                .filter(commits -> commits.judge() == Trend.AWAITED)
                .flatMap(commits -> commits.silence().stream())
                .anyMatch(silence -> silence.compareTo(Pace.MIN_TIMEOUT) >= 0);
    }

    private Stream<OffsetProgress> streamOffsets() {
        return Stream.concat(
                groups.stream().map(GroupProgress::commits), topics.stream().map(TopicProgress::growth));
    }

    StepObjection toObjection(String destination) {
        return StepObjection.waivable(OBJECTION_TYPE, name, describe(Trend.STALLED, destination));
    }

    /** Describes the groups and topics that have this trend; the text is empty if there are none. */
    String describe(Trend trend, String destination) {
        List<String> subjects = Stream.concat(
                        listGroups(trend).stream().map("commits of group "::concat),
                        listTopics(trend).stream().map("writes to "::concat))
                .toList();
        String heading =
                switch (trend) {
                    case ADVANCING -> "Seen in ";
                    case UNOBSERVED -> "Not seen in ";
                    case AWAITED -> "Awaited in ";
                    case STALLED -> "Overdue in ";
                };
        return subjects.isEmpty() ? "" : heading + destination + ": " + MigrationBlocker.abbreviateList(subjects);
    }

    private List<String> listGroups(Trend trend) {
        return groups.stream()
                .filter(group -> group.commits().judge() == trend)
                .map(GroupProgress::name)
                .toList();
    }

    private List<String> listTopics(Trend trend) {
        return topics.stream()
                .filter(topic -> topic.growth().judge() == trend)
                .map(TopicProgress::name)
                .toList();
    }
}
