package io.convoy.cli.sandbox;

import io.convoy.common.database.SandboxMode;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.execution.run.Run;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The backup, monitoring and leftover checks of a cluster in a sandbox. Each passes a fixed time after the move. */
@Singleton
class SimulatedChecks implements AftercareCheck {
    private static final List<Check> CHECKS = List.of(
            new Check(
                    "backup",
                    "Backup and restore",
                    true,
                    Duration.ofDays(1),
                    "a snapshot was restored, and its rows match"),
            new Check(
                    "monitoring",
                    "Monitoring of the new nodes",
                    false,
                    Duration.ZERO,
                    "the new nodes are scraped, and every query has data for them"),
            new Check("seeds", "Removal of the old seeds", true, Duration.ofHours(12), "every seed is in the ring"),
            new Check("superuser", "Removal of Convoy's superuser", true, Duration.ofDays(4), "the role is dropped"));

    private final SandboxMode sandbox;

    private record Check(String id, String title, boolean onlyCassandra, Duration passesAfter, String result) {}

    SimulatedChecks(SandboxMode sandbox) {
        this.sandbox = sandbox;
    }

    @Override
    public String name() {
        return "backup-monitoring-simulated";
    }

    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        return CHECKS.stream()
                .filter(check -> sandbox.isEnabled()
                        && (!check.onlyCassandra() || cluster.after().kind() == ClusterKind.CASSANDRA))
                .map(check -> new ItemDefinition(
                        check.id(),
                        check.title(),
                        "In the sandbox, this check passes by itself.",
                        check.passesAfter().plusDays(7),
                        ItemDefinition.Start.AUTOMATIC))
                .toList();
    }

    @Override
    public CheckResult poll(ItemContext context) {
        return describe(context.itemId(), context.cluster().run(), context.now());
    }

    static CheckResult describe(String item, Run run, Instant now) {
        Check check = CHECKS.stream()
                .filter(candidate -> candidate.id().equals(item))
                .findFirst()
                .orElseThrow();
        Duration remaining = Duration.between(now, run.changedAt().plus(check.passesAfter()));
        return remaining.isNegative()
                ? new CheckResult.Done("Simulated: " + check.result(), List.of())
                : new CheckResult.Open("Simulated: the owner is working on it", List.of(), Optional.of(remaining));
    }
}
