package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.StepRole;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import io.convoy.migration.plan.model.TwoClusterStep.StartService;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * Which cluster owns each topic. The source does, until the topic's writers are released or a client writes to its copy.
 *
 * <ul>
 * <li>A released topic's settings no longer follow the source, and its readers cannot go back, even if its writer has.
 * <li>Clients get their grants to write a topic only with its release.
 * <li>A copy is replaced only while no client has been asked to use it.
 * <li>No group is translated past a copy's own records, and a rollback neither deletes them nor skips their input.
 * </ul>
 *
 * <p>A release outlives a recreation in either cluster, because the released clients address the topic by name. The mirror's
 * history has the ids of both sides, and objects to the recreated topic.
 *
 * @param all whether the producers of all topics have been asked
 * @param services whether Kafka Connect or a schema registry has been asked, which write their own topics
 * @param ofApplications the topics of the released applications; empty until a step has moved applications
 * @param written the copies in which clients' own records were seen, by their names in the destination
 * @param readers the consumers that may be in the destination now; empty until a step has moved some
 */
public record TopicOwnership(
        boolean all,
        boolean services,
        Optional<Set<String>> ofApplications,
        Optional<Map<String, OwnRecords>> written,
        Optional<Readers> readers) {

    private static final NoteKey<TopicOwnership> KEY = new NoteKey<>("kafka/released-topics", TopicOwnership.class);

    /**
     * The records of one copy that the source does not have.
     *
     * @param before for each partition, an offset before which such a record lies
     * @param until for each partition, its end when the latest such record was found
     */
    record OwnRecords(String topicId, Map<Integer, Long> before, Optional<Map<Integer, Long>> until) {
        long findEnd(int partition) {
            return until.orElse(before).getOrDefault(partition, 0L);
        }
    }

    /**
     * The groups that the destination owns, and the source's topics that they or other released consumers read.
     *
     * @param all whether all consumers have been asked to read MirrorMaker's copies
     */
    record Readers(boolean all, Set<String> groups, Set<String> topics) {
        static final Readers ALL = new Readers(true, Set.of(), Set.of());
    }

    /** Records the releases that follow from the run's position. */
    public static void record(Position position, RunNotes notes) {
        boolean all = position.plan().steps().subList(0, position.step() + 1).stream()
                        .anyMatch(StepRole.RELEASES_PRODUCERS::matches)
                || position.completedSteps(MoveApplications.class)
                        .anyMatch(step -> step.scope() == MoveApplications.Scope.ALL);
        boolean services = position.startedSteps(StartService.class).findAny().isPresent();
        TopicOwnership known = load(notes);
        boolean allReaders = position.plan().steps().subList(0, position.step() + 1).stream()
                .anyMatch(step -> StepRole.RELEASES_CONSUMERS.matches(step) && StepRole.STARTS_CLIENTS.matches(step));
        new TopicOwnership(
                        known.all || all,
                        known.services || services,
                        known.ofApplications,
                        known.written,
                        allReaders ? Optional.of(Readers.ALL) : known.readers)
                .save(notes);
    }

    public static void release(Collection<String> topics, RunNotes notes) {
        TopicOwnership known = load(notes);
        Set<String> names = new TreeSet<>(topics);
        known.ofApplications.ifPresent(names::addAll);
        new TopicOwnership(known.all, known.services, Optional.of(names), known.written, known.readers).save(notes);
    }

    /** Replaces the released groups and their topics. Unlike a writer, a reader that goes back leaves nothing behind. */
    public static void recordReaders(Collection<String> groups, Collection<String> topics, RunNotes notes) {
        TopicOwnership known = load(notes);
        new TopicOwnership(
                        known.all,
                        known.services,
                        known.ofApplications,
                        known.written,
                        Optional.of(new Readers(false, new TreeSet<>(groups), new TreeSet<>(topics))))
                .save(notes);
    }

    /** Returns false only if the record shows that no reader or writer of this topic of the source has been asked to use its copy. */
    public static boolean mayClientsUseCopy(String topic, RunNotes notes) {
        TopicDefinition definition = new TopicDefinition(topic, 1, 1, Map.of());
        return !restrictsWrites(notes)
                || definition.isServiceTopic()
                || loadReleaseFilter(notes).test(definition)
                || load(notes)
                        .readers
                        .filter(released -> released.topics().contains(topic))
                        .isPresent();
    }

    public boolean hasReleasedApplications() {
        return !ofApplications.orElse(Set.of()).isEmpty()
                || readers.filter(released -> !released.topics().isEmpty()).isPresent();
    }

    /** Returns whether the source owns the group again, so that its offsets in the destination are not needed. */
    public static boolean hasGoneBack(String group, RunNotes notes) {
        return MovedGroup.find(notes, group).filter(moved -> !moved.forward()).isPresent();
    }

    /** Lists the groups of the released applications. */
    public Set<String> listReleasedGroups() {
        return readers.map(Readers::groups).orElse(Set.of());
    }

    /** Returns whether a group of the source has other offsets than those that were moved to the destination. */
    public static boolean hasCommittedAfterLeaving(GroupState group, RunNotes notes) {
        Map<PartitionId, OffsetAndMetadata> offsets = new TreeMap<>();
        group.committed().forEach((partition, offset) -> offsets.put(partition, new OffsetAndMetadata(offset)));
        return MovedGroup.find(notes, group.name())
                .filter(moved -> moved.forward() && MovedGroup.hasCommittedSince(moved.left(), offsets))
                .isPresent();
    }

    /** Kafka Connect may use any topic. So may the processors that move with all consumers in a plan without applications. */
    public boolean mayClientsUseAnyTopic() {
        return all || services || readers.filter(Readers::all).isPresent();
    }

    /** Returns whether the run is known to be at a step at which some topics must not be written in the destination. */
    public static boolean restrictsWrites(RunNotes notes) {
        return notes.find(KEY).filter(known -> !known.mayClientsUseAnyTopic()).isPresent();
    }

    public static Predicate<TopicDefinition> loadReleaseFilter(RunNotes notes) {
        TopicOwnership known = load(notes);
        // Convoy 0.3.0 did not record the topics, so any may be released until the applications are polled again.
        boolean isUnknown = known.ofApplications.isEmpty()
                && ApplicationStatus.listAll(notes).stream().anyMatch(status -> status.questionCount() > 0);
        return topic -> known.all
                || isUnknown
                || (known.services && topic.isServiceTopic())
                || known.ofApplications.orElse(Set.of()).contains(topic.name());
    }

    /** Returns whether the writers of this topic have ever been released by a step that moves applications. */
    public boolean isReleasedByApplication(String topic) {
        return ofApplications.orElse(Set.of()).contains(topic);
    }

    /** Lists the copies that hold records which the source does not have. */
    public Set<String> listWrittenTopics() {
        return new TreeSet<>(written.orElse(Map.of()).keySet());
    }

    /** Returns whether a record that the source does not have is known to lie before this offset of a copy. */
    boolean hasOwnRecordBefore(PartitionId copy, long offset) {
        return findOwnRecords(copy).filter(before -> before <= offset).isPresent();
    }

    private Optional<Long> findOwnRecords(PartitionId copy) {
        return written.map(topics -> topics.get(copy.topic()))
                .map(records -> records.before().get(copy.partition()));
    }

    /** Adds what a scan has found, and forgets the records that are gone with their topic or by retention. */
    TopicOwnership withOwnRecords(
            Map<PartitionId, Long> found, Map<String, String> topicIds, Map<PartitionId, LogSpan> copies) {
        Map<String, OwnRecords> topics = new TreeMap<>();
        Map<String, OwnRecords> known = written.orElse(Map.of());
        copies.forEach((copy, log) -> {
            String id = topicIds.getOrDefault(copy.topic(), TopicLogs.NO_ID);
            int index = copy.partition();
            Optional<OwnRecords> kept = Optional.ofNullable(known.get(copy.topic()))
                    .filter(records -> records.topicId().equals(id) && records.findEnd(index) > log.start());
            Optional<Long> latest = Optional.ofNullable(found.get(copy));
            kept.map(records -> records.before().get(index)).or(() -> latest).ifPresent(before -> {
                OwnRecords records = topics.computeIfAbsent(
                        copy.topic(), name -> new OwnRecords(id, new TreeMap<>(), Optional.of(new TreeMap<>())));
                // Once the first record has expired, the next may lie anywhere.
                records.before().put(index, Math.max(before, log.start() + 1));
                records.until()
                        .orElseThrow()
                        .put(
                                index,
                                latest.map(offset -> Math.max(offset, log.end()))
                                        .orElseGet(() -> kept.orElseThrow().findEnd(index)));
            });
        });
        return new TopicOwnership(all, services, ofApplications, Optional.of(topics), readers);
    }

    public static TopicOwnership load(RunNotes notes) {
        return notes.find(KEY)
                .orElseGet(
                        () -> new TopicOwnership(false, false, Optional.empty(), Optional.empty(), Optional.empty()));
    }

    void save(RunNotes notes) {
        if (!notes.find(KEY).equals(Optional.of(this))) {
            notes.put(KEY, this);
        }
    }
}
