package io.convoy.common.database;

import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.ScheduledExecution;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Slows down recurring jobs while no run is active and nothing has been audited for a minute. A job opts in with
 * {@code skipExecutionIf}, if its urgent work always follows from a run or an audited action.
 */
@Singleton
public class IdleMode implements Scheduled.SkipPredicate {

    private static final long QUIET_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long JOB_INTERVAL_NANOS = Duration.ofSeconds(15).toNanos();

    /** An observation that the supervisor has not repeated for this long says nothing about the present. */
    private static final long MAX_OBSERVATION_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    private final Map<String, Long> lastExecutions = new HashMap<>();
    private final LongSupplier nanoTime;
    private long auditSequence = -1;
    private long activeAt;
    private long observedAt;

    @Inject
    IdleMode() {
        this(System::nanoTime);
    }

    IdleMode(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    public synchronized void recordObservation(boolean hasActiveRun, long lastAuditSequence) {
        observedAt = nanoTime.getAsLong();
        if (hasActiveRun || lastAuditSequence != auditSequence) {
            activeAt = observedAt;
        }
        auditSequence = lastAuditSequence;
    }

    public synchronized boolean isIdle() {
        return observedAt - activeAt >= QUIET_NANOS && nanoTime.getAsLong() - observedAt < MAX_OBSERVATION_AGE_NANOS;
    }

    @Override
    public boolean test(ScheduledExecution execution) {
        return !claimTurn(execution.getTrigger().getId());
    }

    synchronized boolean claimTurn(String job) {
        long now = nanoTime.getAsLong();
        Long last = lastExecutions.get(job);
        if (isIdle() && last != null && now - last < JOB_INTERVAL_NANOS) {
            return false;
        }
        lastExecutions.put(job, now);
        return true;
    }
}
