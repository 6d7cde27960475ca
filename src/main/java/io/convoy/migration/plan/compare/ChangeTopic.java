package io.convoy.migration.plan.compare;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.plan.compare.PlanChange.Section;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ways in which several plans differ from a reference plan in one topic, such as one step. A difference that
 * several plans share is listed once.
 *
 * @param variants the differences, most common first
 */
public record ChangeTopic(Section section, String subject, List<Variant> variants) {

    /** One difference, and the clusters whose plans have it. */
    public record Variant(String text, List<ClusterName> clusters) {}

    /** Collects the changes of several plans by topic. */
    public static List<ChangeTopic> collect(Map<ClusterName, List<PlanChange>> changesByCluster) {
        Map<PlanChange, List<ClusterName>> clustersByChange = new LinkedHashMap<>();
        changesByCluster.forEach(
                (cluster, changes) -> changes.stream().distinct().forEach(change -> clustersByChange
                        .computeIfAbsent(change, key -> new ArrayList<>())
                        .add(cluster)));
        return toTopics(clustersByChange.entrySet().stream());
    }

    /** Groups the changes of a single plan by topic. The variants' cluster lists are empty. */
    public static List<ChangeTopic> ofOnePlan(List<PlanChange> changes) {
        return toTopics(changes.stream().map(change -> Map.entry(change, List.of())));
    }

    /**
     * Orders the topics by section and then by subject. A step's subject starts with its number, so steps sort in plan
     * order.
     */
    private static List<ChangeTopic> toTopics(Stream<Map.Entry<PlanChange, List<ClusterName>>> changes) {
        Map<PlanChange, List<Variant>> variantsByTopic =
                new TreeMap<>(Comparator.comparing(PlanChange::section).thenComparing(PlanChange::subject));
        changes.sorted(Comparator.comparingInt(change -> -change.getValue().size()))
                .forEachOrdered(change -> variantsByTopic
                        .computeIfAbsent(change.getKey(), key -> new ArrayList<>())
                        .add(new Variant(change.getKey().text(), change.getValue())));
        return variantsByTopic.entrySet().stream()
                .map(topic ->
                        new ChangeTopic(topic.getKey().section(), topic.getKey().subject(), topic.getValue()))
                .toList();
    }

    public static Map<Section, List<ChangeTopic>> groupBySection(List<ChangeTopic> topics) {
        return topics.stream()
                .collect(Collectors.groupingBy(ChangeTopic::section, LinkedHashMap::new, Collectors.toList()));
    }
}
