package io.convoy.hooks.freeze;

import io.convoy.base.ClusterName;
import io.convoy.database.BackgroundWork;
import io.convoy.database.KeyedTasks;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/** Looks after every freeze every few seconds. */
@ApplicationScoped
class FreezeMonitor {

    private static final Logger LOG = Logger.getLogger(FreezeMonitor.class);

    private final FreezeLedger book;
    private final OriginalStore originals;
    private final FreezeKeeper keeper;
    private final OperatorFreezeLedger operatorLedger;
    private final OperatorFreezes operatorFreezes;
    private final InventoryStore inventory;
    private final KeyedTasks<ClusterName> tasks;

    FreezeMonitor(
            FreezeLedger book,
            OriginalStore originals,
            FreezeKeeper keeper,
            OperatorFreezeLedger operatorLedger,
            OperatorFreezes operatorFreezes,
            InventoryStore inventory,
            BackgroundWork background) {
        this.book = book;
        this.originals = originals;
        this.keeper = keeper;
        this.operatorLedger = operatorLedger;
        this.operatorFreezes = operatorFreezes;
        this.inventory = inventory;
        this.tasks = background.tasks("Checking the schema freeze of");
    }

    @Scheduled(
            identity = "freezes",
            every = "{convoy.hooks.monitor-every:3s}",
            concurrentExecution = ConcurrentExecution.SKIP)
    void tendFreezes() {
        // A cluster gets one task at a time, so the work for both kinds of freeze is joined.
        Map<ClusterName, Consumer<Cluster>> work = new LinkedHashMap<>();
        operatorLedger.listClusters().forEach(name -> work.put(name, operatorFreezes::tend));
        book.all()
                .forEach(freeze ->
                        work.merge(freeze.cluster(), cluster -> keeper.tend(cluster, freeze), Consumer::andThen));
        work.forEach(this::inBackground);
    }

    @Scheduled(
            identity = "freeze-leftovers",
            every = "{convoy.hooks.leftovers-every:10s}",
            concurrentExecution = ConcurrentExecution.SKIP)
    void settleLeftovers() {
        originals.clustersLeftOver().forEach(name -> inBackground(name, keeper::settleLeftovers));
    }

    private void inBackground(ClusterName name, Consumer<Cluster> work) {
        tasks.begin(name, () -> inventory.find(name).ifPresentOrElse(work, () -> noLongerKnown(name)));
    }

    private static void noLongerKnown(ClusterName name) {
        LOG.errorf(
                "Cluster %s was removed from the inventory before Convoy could restore the guardrails of its nodes:"
                        + " import it again, and Convoy restores them",
                name);
    }
}
