package io.convoy.execution.watch;

import io.convoy.base.RunId;
import io.convoy.database.KeyedTasksFactory;
import io.convoy.database.KeyedTasks;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;

/** Periodically starts the drift checks that are due. */
@ApplicationScoped
class ChangeMonitor {

    private final ChangeLedger ledger;
    private final ChangeLook look;
    private final WatchSettings settings;
    private final KeyedTasks<RunId> tasks;
    private final Clock clock;

    ChangeMonitor(
            ChangeLedger ledger, ChangeLook look, WatchSettings settings, KeyedTasksFactory background, Clock clock) {
        this.ledger = ledger;
        this.look = look;
        this.settings = settings;
        this.tasks = background.create("Checking for changes made outside Convoy to the cluster of run");
        this.clock = clock;
    }

    @Scheduled(identity = "foreign-changes", every = "2s", concurrentExecution = ConcurrentExecution.SKIP)
    void begin() {
        int free = settings.looksAtOnce() - tasks.runningKeys().size();
        if (free > 0) {
            ledger.take(free, clock.instant()).forEach(run -> tasks.submitIfIdle(run, () -> look.take(run)));
        }
    }
}
