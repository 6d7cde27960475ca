package io.convoy.cli.sandbox;

import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.program.aftercare.AftercareLedger;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Creates the aftercare items and their results for the clusters that have moved in a sandbox's invented history. The
 * cluster that moved last gets a failed monitoring check, so that the sandbox shows a failure.
 */
@Singleton
class AftercareHistoryWriter {
    private static final Duration MANUAL_WORK_TAKES = Duration.ofDays(5);

    private final RunService runs;
    private final InventoryStore inventory;
    private final AftercareLedger ledger;

    AftercareHistoryWriter(RunService runs, InventoryStore inventory, AftercareLedger ledger) {
        this.runs = runs;
        this.inventory = inventory;
        this.ledger = ledger;
    }

    void write(Instant now) {
        List<Run> moved = QuarkusTransaction.requiringNew().call(runs::latestByCluster).values().stream()
                .filter(run -> run.state() instanceof RunState.Succeeded)
                .sorted(Comparator.comparing(Run::changedAt))
                .toList();
        for (Run run : moved) {
            QuarkusTransaction.requiringNew().run(() -> writeItems(run, run.equals(moved.get(moved.size() - 1)), now));
        }
    }

    private void writeItems(Run run, boolean failsMonitoring, Instant now) {
        for (ItemDefinition item : ledger.openItems(run.id(), run.changedAt())) {
            if (failsMonitoring && item.id().equals("monitoring")) {
                record(run, item, describeFailedMonitoring(), now);
            } else {
                writeItem(run, item, now);
            }
        }
    }

    private void writeItem(Run run, ItemDefinition item, Instant now) {
        if (item.id().equals(SimulatedRepairCheck.ITEM)) {
            Duration worked = SimulatedRepairCheck.estimateWork(run, now);
            ledger.recordWork(
                    run.id(),
                    item.id(),
                    SimulatedRepairCheck.describe(inventory.get(run.cluster()).cluster(), worked),
                    worked,
                    now);
        } else if (item.start() != ItemDefinition.Start.MANUAL) {
            record(run, item, SimulatedChecks.describe(item.id(), run, now), now);
        } else if (run.changedAt().plus(MANUAL_WORK_TAKES).isBefore(now)) {
            record(run, item, new CheckResult.Done("Simulated: the owner has confirmed it", List.of()), now);
        }
    }

    private void record(Run run, ItemDefinition item, CheckResult result, Instant now) {
        ledger.recordWork(run.id(), item.id(), result, Duration.ZERO, now);
    }

    private static CheckResult describeFailedMonitoring() {
        return new CheckResult.Failed(
                "Simulated failure: an alert rule has no data for the new nodes. Start the check again",
                List.of("Simulated: the alert rule HighLatency still names the old datacenter"),
                Optional.empty());
    }
}
