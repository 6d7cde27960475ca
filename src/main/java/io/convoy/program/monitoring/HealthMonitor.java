package io.convoy.program.monitoring;

import io.convoy.common.database.KeyedTasks;
import io.convoy.common.database.KeyedTasksFactory;
import io.convoy.program.rules.admission.HealthState;
import io.convoy.program.scheduling.service.HealthLedger;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;

/** Evaluates the health checks that are due, each on its own thread. */
@ApplicationScoped
class HealthMonitor {

    private final HealthLedger ledger;
    private final HealthEvaluator evaluator;
    private final KeyedTasks<String> tasks;
    private final Clock clock;

    HealthMonitor(HealthLedger ledger, HealthEvaluator evaluator, KeyedTasksFactory tasks, Clock clock) {
        this.ledger = ledger;
        this.evaluator = evaluator;
        this.tasks = tasks.create("Evaluating the health check");
        this.clock = clock;
    }

    @Scheduled(identity = "health-checks", every = "2s", concurrentExecution = ConcurrentExecution.SKIP)
    void startDueEvaluations() {
        Instant now = clock.instant();
        ledger.listStates().stream()
                .filter(state -> state.isDue(now))
                .map(HealthState::check)
                .forEach(check -> tasks.submitIfIdle(
                        check.name(), () -> ledger.recordResult(check, evaluator.evaluate(check), now)));
    }
}
