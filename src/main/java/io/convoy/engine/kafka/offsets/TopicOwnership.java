package io.convoy.engine.kafka.offsets;

import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.StepRole;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import io.convoy.migration.plan.model.TwoClusterStep.StartService;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The topics whose writers have been asked to use the destination. From then on their settings there belong to their owners.
 *
 * @param all whether the producers of all topics have been asked
 * @param services whether Kafka Connect or a schema registry has been asked, which write their own topics
 * @param ofApplications the topics of the released applications; empty until a step has moved applications
 */
public record TopicOwnership(boolean all, boolean services, Optional<Set<String>> ofApplications) {

    private static final NoteKey<TopicOwnership> KEY = new NoteKey<>("kafka/released-topics", TopicOwnership.class);

    /** Records the releases that follow from the run's position. */
    public static void record(Position position, RunNotes notes) {
        boolean all = position.plan().steps().subList(0, position.step() + 1).stream()
                        .anyMatch(StepRole.RELEASES_PRODUCERS::matches)
                || position.completedSteps(MoveApplications.class)
                        .anyMatch(step -> step.scope() == MoveApplications.Scope.ALL);
        boolean services = position.startedSteps(StartService.class).findAny().isPresent();
        TopicOwnership known = load(notes);
        new TopicOwnership(known.all || all, known.services || services, known.ofApplications).save(notes);
    }

    public static void release(Collection<String> topics, RunNotes notes) {
        TopicOwnership known = load(notes);
        Set<String> names = new TreeSet<>(topics);
        known.ofApplications.ifPresent(names::addAll);
        new TopicOwnership(known.all, known.services, Optional.of(names)).save(notes);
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

    private static TopicOwnership load(RunNotes notes) {
        return notes.find(KEY).orElseGet(() -> new TopicOwnership(false, false, Optional.empty()));
    }

    private void save(RunNotes notes) {
        if (!equals(load(notes))) {
            notes.put(KEY, this);
        }
    }
}
