package io.convoy.migration.execution.runner;

import io.convoy.common.base.RunId;
import io.convoy.common.database.KeyedTasks;
import io.convoy.common.database.KeyedTasksFactory;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;

/** Starts the {@link ForgottenLeaseReporter} for each restored run that is stopped. */
@ApplicationScoped
class ForgottenLeaseMonitor {

    private final ForgottenLeaseReporter reporter;
    private final KeyedTasks<RunId> tasks;

    ForgottenLeaseMonitor(ForgottenLeaseReporter reporter, KeyedTasksFactory tasksFactory) {
        this.reporter = reporter;
        this.tasks = tasksFactory.create("Looking for settings that were changed after the backup of run");
    }

    @Scheduled(identity = "forgotten-leases", every = "1m", concurrentExecution = Scheduled.ConcurrentExecution.SKIP)
    void checkRestoredRuns() {
        reporter.listUncomparedRuns().forEach(run -> tasks.submitIfIdle(run.id(), () -> reporter.report(run)));
    }
}
