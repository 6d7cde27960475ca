package io.convoy.program.aftercare;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.RunId;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.aftercare.OldDataDeleter;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.program.cost.estimate.ClusterCost;
import io.convoy.program.cost.prices.Amount;
import io.convoy.program.cost.prices.PriceList;
import io.convoy.program.cost.service.PriceStore;
import io.quarkus.arc.All;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The aftercare item that deletes the data that {@code target.keepOldData} has kept. An operator releases the data by starting
 * the item. A start before the due date is not remembered, so that the decision is made when the data has served its purpose.
 */
@Singleton
final class OldDataCheck implements AftercareCheck {

    private static final Duration WITHHELD_POLL_INTERVAL = Duration.ofSeconds(30);

    private final List<OldDataDeleter> deleters;
    private final Function<RunId, RunNotes> notes;
    private final Supplier<PriceList> prices;

    @Inject
    OldDataCheck(@All List<OldDataDeleter> deleters, NoteStore notes, PriceStore prices) {
        this(deleters, notes::open, prices::readPrices);
    }

    OldDataCheck(List<OldDataDeleter> deleters, Function<RunId, RunNotes> notes, Supplier<PriceList> prices) {
        this.deleters = deleters;
        this.notes = notes;
        this.prices = prices;
    }

    @Override
    public String name() {
        return OldDataDeleter.ITEM;
    }

    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        return cluster.findKeepOldData().stream()
                .map(kept -> new ItemDefinition(
                        OldDataDeleter.ITEM,
                        "Deletion of the old data",
                        "The old nodes of "
                                + String.join(", ", MovedNodes.of(cluster).retiredDatacenters())
                                + " keep their data for " + DurationText.format(kept) + ". "
                                + describeCost(cluster, kept)
                                + " Starting this item from its due date on deletes that data for good.",
                        kept,
                        ItemDefinition.Start.ON_REQUEST))
                .toList();
    }

    private String describeCost(MovedCluster cluster, Duration kept) {
        PriceList priceList = prices.get();
        Amount daily = ClusterCost.priceRetiredNodes(cluster.before(), Duration.ofDays(1), priceList);
        return daily.usd().isEmpty()
                ? "Their cost is unknown; Convoy lacks the " + String.join(" and the ", daily.unknown()) + "."
                : "Their machines and disks cost " + daily.describe() + " a day, or "
                        + ClusterCost.priceRetiredNodes(cluster.before(), kept, priceList)
                                .describe() + " for that time.";
    }

    @Override
    public CheckResult poll(ItemContext context) {
        MovedCluster cluster = context.cluster();
        Instant keptUntil = findKeptUntil(context);
        if (context.now().isBefore(keptUntil)) {
            return new CheckResult.Open(
                    "The old data is kept until " + DurationText.formatInstant(keptUntil)
                            + ". Start this item again then, or give it an earlier due date first",
                    List.of(),
                    Optional.empty());
        }
        if (cluster.before().equals(cluster.after())) {
            return new CheckResult.Failed(
                    "The cluster has got a new target, so the inventory no longer describes its old side. Delete the old data yourself, and confirm this item",
                    List.of(),
                    Optional.empty());
        }
        return context.findWithholdReason()
                .<CheckResult>map(
                        reason -> new CheckResult.Waiting(reason, List.of(), Optional.empty(), WITHHELD_POLL_INTERVAL))
                .orElseGet(() -> deleters.stream()
                        .filter(deleter -> deleter.appliesTo(cluster))
                        .findFirst()
                        .orElseThrow()
                        .delete(context, notes.apply(cluster.run().id())));
    }

    /** Returns the planned end to the second, or the start of the due date if that is another day. */
    private static Instant findKeptUntil(ItemContext context) {
        Instant planned = context.cluster()
                .run()
                .changedAt()
                .plus(context.cluster().findKeepOldData().orElseThrow());
        return LocalDate.ofInstant(planned, ZoneOffset.UTC).equals(context.due())
                ? planned
                : context.due().atStartOfDay(ZoneOffset.UTC).toInstant();
    }
}
