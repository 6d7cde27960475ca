package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.DestinationInUse;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.ReadThere;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Waits until the consumer groups have left the source Kafka cluster and read the copies of their topics in the
 * destination cluster. A copy is named {@code step.prefix()} plus the topic's name. An operator can exempt (waive) a
 * group.
 *
 * <p>The handler also records in the run's notes, which persist between steps, that the destination may now hold data,
 * so that a rollback does not delete it unchecked.
 */
@Singleton
class AwaitTargetConsumersHandler implements StatelessHandler<ReadThere> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final KafkaConnections connections;

    AwaitTargetConsumersHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(ReadThere step, StepContext context) {
        List<GroupState> sourceGroups =
                connections.getTopicAdminForSide(context, step.source()).listConsumerGroups();
        List<GroupState> destinationGroups =
                connections.getTopicAdminForSide(context, step.destination()).listConsumerGroups();
        DestinationInUse.recordIn(context.notes());
        Map<String, String> problemsByGroup =
                findGroupProblems(step, sourceGroups, destinationGroups, Subscriptions.find(context.notes()));
        List<String> activeGroups = step.groups().stream()
                .filter(group -> !problemsByGroup.containsKey(group))
                .toList();
        return GroupWaivers.raiseObjections(
                        context, "Not every group reads in " + step.destination(), problemsByGroup, POLL_INTERVAL)
                .orElseGet(() -> GroupWaivers.completeStep(
                        List.of("Active in " + step.destination() + ", on all their topics: "
                                + String.join(", ", activeGroups)),
                        problemsByGroup));
    }

    /**
     * Returns, by group name, why each consumer group has not fully switched to the destination cluster. A group has
     * switched when it has no members in the source and reads all of its topics in the destination. Its topics are
     * those that it was seen reading in the source. If it was never seen reading, they are those for which it has
     * offsets in the source.
     */
    static Map<String, String> findGroupProblems(
            ReadThere step,
            List<GroupState> sourceGroups,
            List<GroupState> destinationGroups,
            Subscriptions subscriptions) {
        Map<String, String> problemsByGroup = new TreeMap<>();
        for (String name : step.groups()) {
            GroupState destinationGroup = findGroupOrEmpty(name, destinationGroups);
            List<String> missingTopics =
                    subscriptions
                            .topicsByGroup()
                            .getOrDefault(
                                    name, findGroupOrEmpty(name, sourceGroups).topics())
                            .stream()
                            .map(topic -> step.prefix() + topic)
                            .filter(topic -> !destinationGroup.assignedTopics().contains(topic))
                            .sorted()
                            .toList();
            if (!destinationGroup.hasMembers()) {
                problemsByGroup.put(name, "no live member");
            } else if (!missingTopics.isEmpty()) {
                problemsByGroup.put(name, "does not read " + MigrationBlocker.abbreviateList(missingTopics));
            }
        }
        sourceGroups.stream()
                .filter(GroupState::hasMembers)
                .forEach(group -> problemsByGroup.put(group.name(), "still reads in " + step.source()));
        return problemsByGroup;
    }

    private static GroupState findGroupOrEmpty(String name, List<GroupState> groups) {
        return groups.stream()
                .filter(group -> group.name().equals(name))
                .findFirst()
                .orElseGet(() -> new GroupState(name, 0, Set.of(), Map.of()));
    }

    /**
     * The topics that each consumer group was seen reading in the source cluster. They cannot be derived from committed
     * offsets, because a group keeps stale offsets for topics that it no longer reads.
     */
    record Subscriptions(Map<String, Set<String>> topicsByGroup) {

        private static final NoteKey<Subscriptions> NOTE_KEY =
                new NoteKey<>("kafka/subscriptions", Subscriptions.class);

        static Subscriptions find(RunNotes notes) {
            return notes.find(NOTE_KEY).orElseGet(() -> new Subscriptions(Map.of()));
        }

        static void recordAssignments(List<GroupState> groups, RunNotes notes) {
            Map<String, Set<String>> topics = new TreeMap<>(find(notes).topicsByGroup());
            for (GroupState group : groups) {
                Set<String> groupTopics = new TreeSet<>(group.assignedTopics());
                groupTopics.addAll(topics.getOrDefault(group.name(), Set.of()));
                if (!groupTopics.isEmpty()) {
                    topics.put(group.name(), groupTopics);
                }
            }
            notes.put(NOTE_KEY, new Subscriptions(topics));
        }
    }
}
