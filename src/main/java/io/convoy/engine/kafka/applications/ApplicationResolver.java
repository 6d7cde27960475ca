package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ClientPatterns;
import io.convoy.migration.plan.model.PlannedService;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assigns a cluster's groups and topics to applications. The remaining groups form the application {@link
 * Application#UNCLAIMED}, and the topics without a declared writer belong to {@link Application#UNCLAIMED_PRODUCERS}. So does
 * a Kafka Connect cluster whose workers' group no application claims, because its connectors may write any of them.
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
                .forEach(name -> groupsByOwner.put(name, new ArrayList<>()));
        groups.forEach(group -> listOwners(group.name()).forEach(owner -> groupsByOwner
                .computeIfAbsent(owner, name -> new ArrayList<>())
                .add(group)));

        Map<String, String> streamsGroups = findStreamsGroups(topics, groups);
        ApplicationUse rest = resolveUse(
                Application.UNCLAIMED_PRODUCERS,
                Objects.requireNonNullElse(groupsByOwner.remove(Application.UNCLAIMED_PRODUCERS), List.of()),
                topics,
                streamsGroups);
        List<ApplicationUse> uses = new ArrayList<>();
        groupsByOwner.forEach((name, owned) -> uses.add(resolveUse(name, owned, topics, streamsGroups)));
        Set<String> unclaimed = select(topics, topic -> !topic.isServiceTopic());
        uses.forEach(use -> unclaimed.removeAll(use.writes()));
        unclaimed.addAll(rest.writes());
        if (!unclaimed.isEmpty() || rest.isWriter()) {
            uses.add(new ApplicationUse(
                    rest.name(), rest.groups(), rest.reads(), unclaimed, Set.of(), true, rest.connectClusters()));
        }
        Set<String> deadLetters = new TreeSet<>(step.deadLetterTopics().orElse(List.of()));
        deadLetters.removeIf(topic -> isDeclaredOrdered(topic)
                || uses.stream().filter(use -> use.writes().contains(topic)).count() < 2);
        return new ApplicationGraph(
                uses,
                new ApplicationGraph.TopicRoles(
                        select(topics, topic -> isOrdered(topic) && !deadLetters.contains(topic.name())),
                        deadLetters,
                        select(topics, TopicDefinition::isConnectStateTopic)),
                step.prefix().isPresent());
    }

    private List<String> listOwners(String group) {
        if (step.sinkGroupPrefix().filter(group::startsWith).isPresent()) {
            return listSinkOwners(group);
        }
        return Stream.of(
                        selectNames(movedGroups, moved -> moved.contains(group)),
                        selectNames(patterns, declared -> declared.hasGroup(group)))
                .filter(owners -> !owners.isEmpty())
                .findFirst()
                .orElse(List.of(Application.UNCLAIMED));
    }

    /** Kafka does not show which Connect cluster runs a sink, so all of them share one that none claims. */
    private List<String> listSinkOwners(String group) {
        List<String> candidates = step.connectClusters().orElse(List.of()).stream()
                .map(this::findOwner)
                .distinct()
                .toList();
        List<String> claimants = selectNames(patterns, declared -> declared.hasGroup(group)).stream()
                .filter(candidates::contains)
                .toList();
        return claimants.isEmpty() ? candidates : claimants;
    }

    private String findOwner(PlannedService connect) {
        return selectNames(patterns, declared -> declared.hasGroup(connect.name())).stream()
                .findFirst()
                .orElse(Application.UNCLAIMED_PRODUCERS);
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
        List<PlannedService> connectClusters = step.connectClusters().orElse(List.of()).stream()
                .filter(connect -> findOwner(connect).equals(name))
                .toList();
        if (!connectClusters.isEmpty()) {
            writes.addAll(select(topics, TopicDefinition::isConnectStateTopic));
        }
        boolean isWriter = !internal.isEmpty() || !connectClusters.isEmpty();
        ClientPatterns declared = patterns.get(name);
        if (declared != null) {
            reads.addAll(select(topics, topic -> declared.readsTopic(topic.name())));
            writes.addAll(select(topics, topic -> declared.writesTopic(topic.name())));
            isWriter |=
                    !declared.writes().isEmpty() || !declared.transactionalIds().isEmpty();
        }
        return new ApplicationUse(name, groups, reads, writes, internal, isWriter, connectClusters);
    }

    private boolean isOrdered(TopicDefinition topic) {
        return topic.isIn(step.ordered()) || topic.isStreamsTopic() || isDeclaredOrdered(topic.name());
    }

    private boolean isDeclaredOrdered(String topic) {
        return patterns.values().stream().anyMatch(declared -> declared.needsOrder(topic));
    }

    private static Set<String> select(List<TopicDefinition> topics, Predicate<TopicDefinition> condition) {
        return topics.stream()
                .filter(condition)
                .map(TopicDefinition::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
