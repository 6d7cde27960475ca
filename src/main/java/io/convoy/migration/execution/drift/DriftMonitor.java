package io.convoy.migration.execution.drift;

import io.convoy.common.base.RunId;
import io.convoy.common.database.IdleMode;
import io.convoy.common.database.KeyedTasks;
import io.convoy.common.database.KeyedTasksFactory;
import io.convoy.migration.execution.runner.Runner;
import io.convoy.migration.execution.store.AmendmentStore;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;

/**
 * Periodically starts the checks for drift that are due. Drift is a change made to a cluster outside its active
 * migration run. The same tasks observe the runs that rest, so that these never occupy a worker of those that move.
 */
@ApplicationScoped
class DriftMonitor {

    private final DriftLedger ledger;
    private final DriftDetector detector;
    private final DriftCheckSettings settings;
    private final KeyedTasks<RunId> tasks;
    private final Clock clock;
    private final AmendmentStore amendments;
    private final Runner runner;

    DriftMonitor(
            DriftLedger ledger,
            DriftDetector detector,
            DriftCheckSettings settings,
            KeyedTasksFactory tasksFactory,
            Clock clock,
            AmendmentStore amendments,
            Runner runner) {
        this.runner = runner;
        this.ledger = ledger;
        this.detector = detector;
        this.settings = settings;
        this.tasks = tasksFactory.create("Checking for changes made outside Convoy to the cluster of run");
        this.clock = clock;
        this.amendments = amendments;
    }

    /**
     * Reserves due checks for this instance and starts them, up to the concurrency limit {@code
     * settings.maxConcurrentChecks()}.
     */
    @Scheduled(
            identity = "foreign-changes",
            every = "2s",
            concurrentExecution = ConcurrentExecution.SKIP,
            skipExecutionIf = IdleMode.class)
    void startDueChecks() {
        amendments.claimNewRequests().forEach(run -> {
            var unused = tasks.submitAfterCurrent(run, () -> detector.proposeAmendment(run));
        });
        int freeSlots = settings.maxConcurrentChecks() - tasks.runningKeys().size();
        if (freeSlots > 0) {
            ledger.claimDueRuns(freeSlots, clock.instant()).forEach(run -> tasks.submitIfIdle(run, () -> check(run)));
        }
    }

    private void check(RunId run) {
        try {
            detector.checkRun(run);
        } finally {
            runner.observe(run);
        }
    }
}
