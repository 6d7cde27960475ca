package io.convoy.program.cost.estimate;

import io.convoy.program.cost.prices.Amount;
import io.convoy.program.cost.prices.MonthlyChange;
import java.util.List;
import java.util.function.Function;

/**
 * The costs of one cluster, or the sum of several.
 *
 * @param before the monthly cost of the old nodes
 * @param during the monthly cost while old and new nodes both run
 * @param after the monthly cost once the old nodes are retired
 * @param saving {@code before} minus {@code after}; negative if the new nodes cost more
 * @param overlap the one-time cost of running the new nodes from the start of the migration to its end
 * @param transfer the one-time cost of copying the data
 * @param weekOfDelay the cost of delaying the rest of the migration by a week: a cluster that has not started loses a
 *     week of its saving, and one that is being migrated pays for its old nodes a week longer
 */
public record Costs(
        Amount before,
        Amount during,
        Amount after,
        Amount saving,
        Amount overlap,
        Amount transfer,
        Amount weekOfDelay) {
    /** Sums the clusters that have prices for both sides, so that all amounts cover the same clusters. */
    public static Costs sum(List<ClusterCost> clusters) {
        Function<Function<Costs, Amount>, Amount> total = part -> Amount.sum(
                clusters.stream().map(cluster -> part.apply(cluster.toSummand().costs())));
        return new Costs(
                total.apply(Costs::before),
                total.apply(Costs::during),
                total.apply(Costs::after),
                total.apply(Costs::saving),
                total.apply(Costs::overlap),
                total.apply(Costs::transfer),
                total.apply(Costs::weekOfDelay));
    }

    public MonthlyChange toMonthlyChange() {
        return MonthlyChange.ofSaving(saving());
    }
}
