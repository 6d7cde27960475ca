package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ClientPatterns;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assigns a cluster's groups and topics to applications. The remaining groups form the application {@link
 * Application#UNCLAIMED}, and the topics without a declared writer belong to {@link Application#UNCLAIMED_PRODUCERS}.
 *
 * @param patterns the patterns of each declared application
 * @param movedGroups the groups that have moved with each application; it keeps them whatever the patterns say later
 */
public record ApplicationResolver(
        MoveApplications step, Map<String, ClientPatterns> patterns, Map<String, Set<String>> movedGroups) {

    public static Map<String, ClientPatterns> indexPatterns(List<Application> applications) {
        Map<String, ClientPatterns> patterns = new TreeMap<>();
        applications.forEach(application -> patterns.put(application.name(), application.clients()));
        return patterns;
    }

    public ApplicationGraph resolve(List<TopicDefinition> topics, List<GroupState> groups) {
        Map<String, List<GroupState>> groupsByOwner = new TreeMap<>();
        Stream.concat(patterns.keySet().stream(), movedGroups.keySet().stream())
                .filter(name -> !name.equals(Application.UNCLAIMED_PRODUCERS))
                .forEach(name -> groupsByOwner.put(name, new ArrayList<>()));
        groups.stream()
                .filter(group ->
                        step.sinkGroupPrefix().filter(group.name()::startsWith).isEmpty())
                .forEach(group -> listOwners(group.name()).forEach(owner -> groupsByOwner
                        .computeIfAbsent(owner, name -> new ArrayList<>())
                        .add(group)));

        Map<String, String> streamsGroups = findStreamsGroups(topics, groups);
        List<ApplicationUse> uses = new ArrayList<>();
        groupsByOwner.forEach((name, owned) -> uses.add(resolveUse(name, owned, topics, streamsGroups)));
        Set<String> unclaimed = select(topics, topic -> !topic.isServiceTopic());
        uses.forEach(use -> unclaimed.removeAll(use.writes()));
        if (!unclaimed.isEmpty()) {
            uses.add(
                    new ApplicationUse(Application.UNCLAIMED_PRODUCERS, Set.of(), Set.of(), unclaimed, Set.of(), true));
        }
        return new ApplicationGraph(
                uses, select(topics, this::isOrdered), step.prefix().isPresent());
    }

    private List<String> listOwners(String group) {
        return Stream.of(
                        selectNames(movedGroups, moved -> moved.contains(group)),
                        selectNames(patterns, declared -> declared.hasGroup(group)))
                .filter(owners -> !owners.isEmpty())
                .findFirst()
                .orElse(List.of(Application.UNCLAIMED));
    }

    private static <T> List<String> selectNames(Map<String, T> byName, Predicate<T> condition) {
        return byName.entrySet().stream()
                .filter(entry -> condition.test(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the group of each internal topic. Kafka Streams begins both names with its {@code application.id}. */
    private static Map<String, String> findStreamsGroups(List<TopicDefinition> topics, List<GroupState> groups) {
        Map<String, String> groupByTopic = new TreeMap<>();
        select(topics, TopicDefinition::isStreamsTopic).forEach(topic -> groups.stream()
                .map(GroupState::name)
                .filter(group -> topic.startsWith(group + "-"))
                .max(Comparator.comparingInt(String::length))
                .ifPresent(group -> groupByTopic.put(topic, group)));
        return groupByTopic;
    }

    private ApplicationUse resolveUse(
            String name, List<GroupState> owned, List<TopicDefinition> topics, Map<String, String> streamsGroups) {
        Set<String> groups = new TreeSet<>();
        Set<String> reads = new TreeSet<>();
        for (GroupState group : owned) {
            groups.add(group.name());
            reads.addAll(group.topics());
        }
        Set<String> internal = select(topics, topic -> groups.contains(streamsGroups.getOrDefault(topic.name(), "")));
        Set<String> writes = new TreeSet<>(internal);
        boolean isWriter = !internal.isEmpty();
        ClientPatterns declared = patterns.get(name);
        if (declared != null) {
            reads.addAll(select(topics, topic -> declared.readsTopic(topic.name())));
            writes.addAll(select(topics, topic -> declared.writesTopic(topic.name())));
            isWriter |=
                    !declared.writes().isEmpty() || !declared.transactionalIds().isEmpty();
        }
        return new ApplicationUse(name, groups, reads, writes, internal, isWriter);
    }

    private boolean isOrdered(TopicDefinition topic) {
        return topic.isIn(step.ordered())
                || topic.isStreamsTopic()
                || patterns.values().stream().anyMatch(declared -> declared.needsOrder(topic.name()));
    }

    private static Set<String> select(List<TopicDefinition> topics, Predicate<TopicDefinition> condition) {
        return topics.stream()
                .filter(condition)
                .map(TopicDefinition::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
