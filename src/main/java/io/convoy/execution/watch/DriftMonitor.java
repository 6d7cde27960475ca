package io.convoy.execution.watch;

import io.convoy.base.RunId;
import io.convoy.database.KeyedTasks;
import io.convoy.database.KeyedTasksFactory;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;

/** Periodically starts the drift checks that are due. */
@ApplicationScoped
class DriftMonitor {

    private final DriftLedger ledger;
    private final DriftDetector detector;
    private final DriftCheckSettings settings;
    private final KeyedTasks<RunId> tasks;
    private final Clock clock;

    DriftMonitor(
            DriftLedger ledger,
            DriftDetector detector,
            DriftCheckSettings settings,
            KeyedTasksFactory tasksFactory,
            Clock clock) {
        this.ledger = ledger;
        this.detector = detector;
        this.settings = settings;
        this.tasks = tasksFactory.create("Checking for changes made outside Convoy to the cluster of run");
        this.clock = clock;
    }

    @Scheduled(identity = "foreign-changes", every = "2s", concurrentExecution = ConcurrentExecution.SKIP)
    void startDueChecks() {
        int freeSlots = settings.looksAtOnce() - tasks.runningKeys().size();
        if (freeSlots > 0) {
            ledger.claimDueRuns(freeSlots, clock.instant())
                    .forEach(run -> tasks.submitIfIdle(run, () -> detector.checkRun(run)));
        }
    }
}
