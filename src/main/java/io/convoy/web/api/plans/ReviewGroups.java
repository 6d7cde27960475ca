package io.convoy.web.api.plans;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.plan.review.PlanCatalog;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Groups the plans that await approval by similarity: the same strategy and the same kinds of steps. Each plan is
 * compared with one plan of its group, the reference, so that a reviewer reads only that one in full.
 */
@ApplicationScoped
public class ReviewGroups {

    private final ReviewQueue queue;
    private final PlanCatalog catalog;
    private final InventoryStore inventory;

    ReviewGroups(ReviewQueue queue, PlanCatalog catalog, InventoryStore inventory) {
        this.inventory = inventory;
        this.queue = queue;
        this.catalog = catalog;
    }

    /**
     * Returns the groups of one wave, or of the fleet. Groups without blocking findings come first, and larger groups
     * before smaller ones.
     */
    public List<ReviewGroup> listGroups(@Nullable String wave) {
        Predicate<ReviewItem> isMember = toMemberPredicate(wave);
        return indexByGroup().entrySet().stream()
                .filter(group -> group.getValue().stream().anyMatch(isMember))
                .map(group -> {
                    List<ReviewItem> members =
                            group.getValue().stream().filter(isMember).toList();
                    return summarize(chooseReference(group.getValue(), members), members);
                })
                .sorted(Comparator.comparing(ReviewGroup::blocked).thenComparingInt(group -> -group.plans()))
                .toList();
    }

    /**
     * Compares a group of similar plans with its reference, the one plan that the reviewer reads in full.
     *
     * @param referenceName the cluster whose plan is the reference; if null or blank, {@link #chooseReference} picks
     *     one
     */
    public ReviewGroupDetail compareGroup(String id, @Nullable String wave, @Nullable String referenceName) {
        List<ReviewItem> alike = indexByGroup().getOrDefault(id, List.of());
        if (alike.isEmpty()) {
            throw Refusal.notFound("There is no group of plans '" + id + "'. Its clusters may have been planned again");
        }
        List<ReviewItem> members =
                alike.stream().filter(toMemberPredicate(wave)).toList();
        ReviewItem reference = referenceName == null || referenceName.isBlank()
                ? chooseReference(alike, members)
                : alike.stream()
                        .filter(item -> item.cluster().equals(referenceName))
                        .findFirst()
                        .orElseThrow(() ->
                                Refusal.notFound("Group " + id + " has no plan of a cluster '" + referenceName + "'"));
        return new GroupComparer(
                        readPlan(reference),
                        members.stream().map(this::readPlan).toList())
                .compare(summarize(reference, members), catalog.load(reference.toHeader()));
    }

    private GroupComparer.SizedPlan readPlan(ReviewItem item) {
        Optional<Cluster> cluster = inventory.find(new ClusterName(item.cluster()));
        return new GroupComparer.SizedPlan(
                item,
                catalog.profileOf(item.toHeader()),
                cluster.map(Cluster::nodeCount).orElse(0),
                cluster.flatMap(Cluster::dataSize).map(ByteSize::bytes));
    }

    private Predicate<ReviewItem> toMemberPredicate(@Nullable String wave) {
        return queue.toPredicate(ReviewFilter.ofWave(wave)).and(ReviewItem::awaitsApproval);
    }

    /**
     * Returns the clusters by the group id of their latest plan. A stored plan that cannot be parsed has an empty
     * strategy and is left out.
     */
    private Map<String, List<ReviewItem>> indexByGroup() {
        return queue.listAll().stream()
                .filter(item ->
                        item.plan().filter(plan -> !plan.strategy().isEmpty()).isPresent())
                .collect(Collectors.groupingBy(item -> planOf(item).group(), LinkedHashMap::new, Collectors.toList()));
    }

    /**
     * Chooses the plan with which the others are compared. An approved plan is preferred, because a reviewer has
     * already read it. The next criterion is that the plan has the number of steps that is most common in its group.
     */
    private static ReviewItem chooseReference(List<ReviewItem> alike, List<ReviewItem> members) {
        Map<Integer, Long> countsByLength = members.stream()
                .collect(Collectors.groupingBy(item -> planOf(item).steps(), Collectors.counting()));
        List<ReviewItem> approved = alike.stream()
                .filter(item -> item.hasApprovedLatest() && item.openComments() == 0)
                .toList();
        return Stream.of(approved, members, alike)
                .flatMap(candidates -> candidates.stream()
                        .max(Comparator.comparingLong(
                                item -> countsByLength.getOrDefault(planOf(item).steps(), 0L)))
                        .stream())
                .findFirst()
                .orElseThrow();
    }

    private static ReviewGroup summarize(ReviewItem reference, List<ReviewItem> members) {
        ReviewItem.LatestPlan plan = planOf(reference);
        return new ReviewGroup(
                plan.group(),
                plan.strategy(),
                reference.cluster(),
                plan.steps(),
                reference.blockers() > 0,
                members.size(),
                (int) members.stream().filter(ReviewItem::canBeApproved).count(),
                members.stream()
                        .flatMap(member -> member.wave().stream())
                        .distinct()
                        .toList());
    }

    private static ReviewItem.LatestPlan planOf(ReviewItem item) {
        return item.plan().orElseThrow();
    }
}
