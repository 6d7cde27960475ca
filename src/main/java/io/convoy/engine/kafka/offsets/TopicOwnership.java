package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.connection.TopicLogs;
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

/**
 * Which cluster owns each topic. The source does, until the topic's writers are released or a client writes to its copy.
 *
 * <ul>
 * <li>A released topic's settings no longer follow the source, and its readers cannot go back, even if its writer has.
 * <li>No group is translated past a copy's own records, and a rollback neither deletes them nor skips their input.
 * </ul>
 *
 * @param all whether the producers of all topics have been asked
 * @param services whether Kafka Connect or a schema registry has been asked, which write their own topics
 * @param ofApplications the topics of the released applications; empty until a step has moved applications
 * @param written the copies in which clients' own records were seen, by their names in the destination
 */
public record TopicOwnership(
        boolean all,
        boolean services,
        Optional<Set<String>> ofApplications,
        Optional<Map<String, OwnRecords>> written) {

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

    /** Records the releases that follow from the run's position. */
    public static void record(Position position, RunNotes notes) {
        boolean all = position.plan().steps().subList(0, position.step() + 1).stream()
                        .anyMatch(StepRole.RELEASES_PRODUCERS::matches)
                || position.completedSteps(MoveApplications.class)
                        .anyMatch(step -> step.scope() == MoveApplications.Scope.ALL);
        boolean services = position.startedSteps(StartService.class).findAny().isPresent();
        TopicOwnership known = load(notes);
        new TopicOwnership(known.all || all, known.services || services, known.ofApplications, known.written)
                .save(notes);
    }

    public static void release(Collection<String> topics, RunNotes notes) {
        TopicOwnership known = load(notes);
        Set<String> names = new TreeSet<>(topics);
        known.ofApplications.ifPresent(names::addAll);
        new TopicOwnership(known.all, known.services, Optional.of(names), known.written).save(notes);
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
        return new TopicOwnership(all, services, ofApplications, Optional.of(topics));
    }

    public static TopicOwnership load(RunNotes notes) {
        return notes.find(KEY).orElseGet(() -> new TopicOwnership(false, false, Optional.empty(), Optional.empty()));
    }

    void save(RunNotes notes) {
        if (!equals(load(notes))) {
            notes.put(KEY, this);
        }
    }
}
