package io.convoy.kafka.twoclusters;

import io.convoy.execution.notes.RunNotes;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.client.DestinationInUse;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.Objection;
import io.convoy.plan.model.TwoClusterStep.ReadThere;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Waits until the consumer groups have left the source and read the copies of their topics in the destination. */
@Singleton
class ReadThereHandler implements StatelessHandler<ReadThere> {

    private static final Duration LATER = Duration.ofSeconds(5);

    private final KafkaConnections links;

    ReadThereHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<ReadThere> stepType() {
        return ReadThere.class;
    }

    @Override
    public Outcome advance(ReadThere step, StepContext context) {
        List<GroupState> source = links.side(context.cluster(), step.source()).groups();
        List<GroupState> destination =
                links.side(context.cluster(), step.destination()).groups();
        DestinationInUse.keep(context.notes());
        Map<String, String> lacks = findLacks(step, source, destination, Subscriptions.find(context.notes()));
        List<String> active = step.groups().stream()
                .filter(group -> !lacks.containsKey(group))
                .toList();
        return GroupWaivers.raise(context, "Not every group reads in " + step.destination(), lacks, LATER)
                .orElseGet(() -> GroupWaivers.done(
                        List.of("Active in " + step.destination() + ", on all their topics: "
                                + String.join(", ", active)),
                        lacks));
    }

    /**
     * Returns the problem of each group that has not fully switched. A group must read the topics that it was seen
     * reading in the source, or all topics for which it has offsets if it was never seen reading.
     */
    static Map<String, String> findLacks(
            ReadThere step, List<GroupState> source, List<GroupState> destination, Subscriptions seen) {
        Map<String, String> lacks = new TreeMap<>();
        for (String name : step.groups()) {
            GroupState there = group(name, destination);
            List<String> topics = seen
                    .topicsByGroup()
                    .getOrDefault(name, group(name, source).topics())
                    .stream()
                    .map(topic -> step.prefix() + topic)
                    .filter(topic -> !there.topicsNow().contains(topic))
                    .sorted()
                    .toList();
            if (!there.isAtWork()) {
                lacks.put(name, "no live member");
            } else if (!topics.isEmpty()) {
                lacks.put(name, "does not read " + Objection.names(topics));
            }
        }
        source.stream()
                .filter(GroupState::isAtWork)
                .forEach(group -> lacks.put(group.name(), "still reads in " + step.source()));
        return lacks;
    }

    private static GroupState group(String name, List<GroupState> groups) {
        return groups.stream()
                .filter(group -> group.name().equals(name))
                .findFirst()
                .orElseGet(() -> new GroupState(name, 0, Set.of(), Map.of()));
    }

    /**
     * The topics that each group was seen reading in the source. Committed offsets are not enough, because a group
     * keeps stale offsets for topics that it has left.
     */
    record Subscriptions(Map<String, Set<String>> topicsByGroup) {

        private static final String KEY = "kafka/subscriptions";

        static Subscriptions find(RunNotes notes) {
            return notes.find(KEY, Subscriptions.class).orElseGet(() -> new Subscriptions(Map.of()));
        }

        static void add(List<GroupState> groups, RunNotes notes) {
            Map<String, Set<String>> topics = new TreeMap<>(find(notes).topicsByGroup());
            for (GroupState group : groups) {
                Set<String> all = new TreeSet<>(group.topicsNow());
                all.addAll(topics.getOrDefault(group.name(), Set.of()));
                if (!all.isEmpty()) {
                    topics.put(group.name(), all);
                }
            }
            notes.put(KEY, new Subscriptions(topics));
        }
    }
}
