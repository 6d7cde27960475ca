package io.convoy.program.aftercare;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.program.rules.admission.NextStep;
import io.convoy.program.rules.admission.StepAdmission;
import io.convoy.program.rules.admission.WithholdReason;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.windows.OpenTimes;
import io.convoy.program.scheduling.admission.RosterCache;
import io.convoy.program.scheduling.store.HoldStore;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Loads moved clusters, and the holds and windows that restrict when their aftercare may run. Every method uses the
 * caller's transaction.
 */
@ApplicationScoped
class MovedClusters {

    private static final NextStep INTERRUPTIBLE_WORK = new NextStep(true, false, Duration.ZERO, false);

    private final RunStore runs;
    private final RunPlanSource plans;
    private final InventoryStore inventory;
    private final MigratedClusterStore migratedClusters;
    private final RosterCache rosterCache;
    private final HoldStore holds;

    MovedClusters(
            RunStore runs,
            RunPlanSource plans,
            InventoryStore inventory,
            MigratedClusterStore migratedClusters,
            RosterCache rosterCache,
            HoldStore holds) {
        this.runs = runs;
        this.plans = plans;
        this.inventory = inventory;
        this.migratedClusters = migratedClusters;
        this.rosterCache = rosterCache;
        this.holds = holds;
    }

    MovedCluster load(RunId id) {
        Run run = runs.findRun(id).orElseThrow(() -> Refusal.notFound("There is no run " + id));
        Cluster after = inventory.get(run.cluster()).cluster();
        return new MovedCluster(
                run,
                plans.requirePlan(run),
                migratedClusters.asPlanned(List.of(after)).get(0),
                after);
    }

    Optional<String> findWithholdReason(Run run, Instant now) {
        return runs.findActiveRun(run.cluster())
                .map(active -> "Run " + active.id() + " is changing the cluster")
                .or(() -> StepAdmission.findInterruption(
                                rosterCache.memberOf(run, rosterCache.current()),
                                holds.listHolds(),
                                INTERRUPTIBLE_WORK,
                                now)
                        .map(WithholdReason::description));
    }

    OpenTimes readOpenTimes(ClusterName cluster) {
        return rosterCache
                .current()
                .findMember(cluster)
                .map(ProgramMember::open)
                .orElse(OpenTimes.ALWAYS);
    }
}
