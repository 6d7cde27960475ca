package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.sharedcluster.KafkaFacts;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.NameFilter;
import io.convoy.inventory.model.SourcePart;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.review.PlanCheck;
import io.convoy.migration.plan.review.PlanService;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Blocks the plan of an inventory entry that would move the same topics or groups as another entry of the same cluster. */
@Singleton
final class PartOverlapCheck implements PlanCheck {
    private final InventoryStore inventory;
    private final MigratedClusterStore migrations;
    private final Provider<PlanService> plans;

    PartOverlapCheck(InventoryStore inventory, MigratedClusterStore migrations, Provider<PlanService> plans) {
        this.inventory = inventory;
        this.migrations = migrations;
        this.plans = plans;
    }

    @Override
    public List<Finding> checkPlan(Cluster cluster, ChangePlan plan) {
        Optional<String> clusterId = KafkaFacts.findClusterId(plan.facts());
        if (!(cluster instanceof KafkaCluster) || clusterId.isEmpty()) {
            return List.of();
        }
        List<Cluster> others = inventory.listClusters().stream()
                .filter(other -> other instanceof KafkaCluster && !other.name().equals(cluster.name()))
                .toList();
        Predicate<Cluster> sharesSource = other -> hasSameSource(cluster, clusterId.get(), other);
        Stream<Finding> unfinished = others.stream()
                .filter(other -> other.target().isPresent())
                .flatMap(other -> findOverlap(cluster, other)
                        .or(() -> findSharedThrottle(cluster, other))
                        .filter(finding -> sharesSource.test(other))
                        .stream());
        Stream<Finding> finished =
                migrations
                        .asPlanned(others.stream()
                                .filter(other -> other.target().isEmpty())
                                .toList())
                        .stream()
                        .flatMap(other ->
                                findOutdatedTopics(cluster, other)
                                        .filter(finding -> sharesSource.test(other))
                                        .stream());
        return Stream.concat(unfinished, finished).toList();
    }

    /** A finished part has left outdated topics behind. Only the move of the whole cluster, which retires it, may take them along. */
    static Optional<Finding> findOutdatedTopics(Cluster cluster, Cluster finished) {
        return SourcePart.of(finished)
                .flatMap(part -> SourcePart.of(cluster).isPresent()
                        ? findOverlap(cluster, finished)
                        : Optional.of(new Finding(
                                Finding.Severity.WARNING,
                                "overlapping parts",
                                "The entry " + finished.name() + " has moved the topics "
                                        + part.topics().describe()
                                        + " out of this cluster. Any that remain are outdated, but this plan moves them too.",
                                "Finish its aftercare item old-topics first, and keep its clients where they are.")));
    }

    /** The quotas of a MirrorMaker that fills a new cluster are named after the two datacenters only. */
    static Optional<Finding> findSharedThrottle(Cluster cluster, Cluster other) {
        return findMirroredDatacenters(cluster)
                .filter(names -> findMirroredDatacenters(other).equals(Optional.of(names)))
                .map(names -> new Finding(
                        Finding.Severity.WARNING,
                        "throttle",
                        "The entry " + other.name()
                                + " has the same source and the same names of datacenters. While both run MirrorMaker, each replaces or removes the other's throttle.",
                        "Give the target datacenters different names, or move one part after the other."));
    }

    private static Optional<List<String>> findMirroredDatacenters(Cluster cluster) {
        return cluster.target()
                .filter(target -> target.part().isPresent()
                        && target.existing().isEmpty()
                        && target.datacenters().size() == 1
                        && !target.strategy().equals(DrainOutPlanBuilder.STRATEGY))
                .map(target -> MigrationNodes.of(cluster))
                .map(nodes -> List.of(nodes.mirrorAlias(), nodes.destination().name()));
    }

    /** An entry without a plan is known only by its addresses. Its own plan compares the ids later. */
    private boolean hasSameSource(Cluster cluster, String clusterId, Cluster other) {
        return !Collections.disjoint(listContactPoints(cluster), listContactPoints(other))
                || plans.get()
                        .findLatest(other.name())
                        .flatMap(revision ->
                                KafkaFacts.findClusterId(revision.plan().facts()))
                        .filter(clusterId::equals)
                        .isPresent();
    }

    private static List<Endpoint> listContactPoints(Cluster cluster) {
        return cluster.access().map(Access::contactPoints).orElse(List.of());
    }

    static Optional<Finding> findOverlap(Cluster cluster, Cluster other) {
        if (SourcePart.of(cluster).isEmpty() && SourcePart.of(other).isEmpty()) {
            return Optional.empty();
        }
        return SourcePart.topicsOf(cluster)
                .findOverlap(SourcePart.topicsOf(other))
                .map("topics named "::concat)
                .or(() -> findNamedGroups(cluster)
                        .flatMap(groups -> findNamedGroups(other).flatMap(groups::findOverlap))
                        .map("groups named "::concat))
                .map(
                        names -> new Finding(
                                Finding.Severity.BLOCKER,
                                "overlapping parts",
                                "The entry " + other.name() + " has the same source, and also moves " + names + ".",
                                "Exclude these names in one of the entries. Give the whole cluster a target only after its parts have moved."));
    }

    private static Optional<NameFilter> findNamedGroups(Cluster cluster) {
        return SourcePart.of(cluster).map(SourcePart::groups).filter(groups -> !groups.include()
                .isEmpty());
    }
}
