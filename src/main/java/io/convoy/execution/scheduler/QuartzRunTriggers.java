package io.convoy.execution.scheduler;

import io.convoy.audit.AuditLog;
import io.convoy.base.RunId;
import io.convoy.execution.triggers.FiredTrigger;
import io.convoy.execution.triggers.InstanceNotifier;
import io.convoy.execution.triggers.RunTriggers;
import jakarta.inject.Singleton;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Stores the triggers of runs in Quartz's tables.
 *
 * <p>The writes are deferred until just before the commit. Quartz's locks thus come last in the lock order, after the run's row and the
 * head of the audit log, and a slow transaction cannot delay the polls of other runs.
 */
@Singleton
class QuartzRunTriggers implements RunTriggers {

    private static final String LOCK_RUN = "select wake_up from run where id = ? for no key update";
    private static final String SET_WAKE_UP = "update run set wake_up = ? where id = ?";
    private static final String MAY_CLAIM = """
            select exists (select from qrtz_fired_triggers where sched_name = 'runs' and entry_id = ?) and not
            """ + LegacyQueue.HAS_LIVE_INSTANCE;
    private static final String MOVE_TRIGGER = """
            update qrtz_triggers set next_fire_time = ?, start_time = ?
            where sched_name = 'runs' and trigger_name = ? and trigger_group = 'DEFAULT'
            returning trigger_state = 'BLOCKED',
            """ + RunJobStore.LIMIT_IDLE_TIME;
    private static final String RUNS_WITHOUT_TRIGGER = """
            select id from run
            where state in ('PENDING', 'RUNNING', 'WAITING', 'ROLLING_BACK')
              and not exists (select from qrtz_triggers where sched_name = 'runs' and trigger_name = run.id::text)
            """;

    private final Sql sql;
    private final RunScheduler scheduler;
    private final LegacyQueue legacyQueue;
    private final InstanceNotifier notifier;
    private final AuditLog audit;
    private final TransactionSynchronizationRegistry transactions;
    private final Clock clock;

    QuartzRunTriggers(
            DataSource database,
            RunScheduler scheduler,
            LegacyQueue legacyQueue,
            InstanceNotifier notifier,
            AuditLog audit,
            TransactionSynchronizationRegistry transactions,
            Clock clock) {
        this.sql = new Sql(database);
        this.scheduler = scheduler;
        this.legacyQueue = legacyQueue;
        this.notifier = notifier;
        this.audit = audit;
        this.transactions = transactions;
        this.clock = clock;
    }

    @Override
    public void schedule(RunId run, Instant at) {
        legacyQueue.forwardWakeUp(run);
        defer(run, Optional.of(lockAndReadWakeUp(run) ? clock.instant() : at));
    }

    @Override
    public void wakeUp(RunId run) {
        legacyQueue.forwardWakeUp(run);
        sql.execute(SET_WAKE_UP, true, run.value());
        defer(run, Optional.of(clock.instant()));
    }

    @Override
    public void suspend(RunId run) {
        defer(run, lockAndReadWakeUp(run) ? Optional.of(clock.instant()) : Optional.empty());
        notifier.notifyAdmissionDue();
    }

    @Override
    public void remove(RunId run) {
        legacyQueue.forwardRemoval(run);
        lockAndReadWakeUp(run);
        defer(run, Optional.empty());
        notifier.notifyAdmissionDue();
    }

    /** The firing is checked after the lock is granted, so a stale worker cannot claim after its successor has. */
    @Override
    public boolean lockForClaim(FiredTrigger trigger) {
        boolean hasWakeUp = lockAndReadWakeUp(trigger.run());
        if (!sql.isTrue(MAY_CLAIM, trigger.id())) {
            return false;
        }
        if (hasWakeUp) {
            sql.execute(SET_WAKE_UP, false, trigger.run().value());
        }
        return true;
    }

    /** Delays the retry of a poll that failed. It is called outside a transaction, and keeps a wake-up for that retry. */
    void postpone(RunId run, Instant at) {
        moveTrigger(run, at);
    }

    /** Lists the runs that should be polled and have no trigger, for example after rows were deleted by hand. */
    List<RunId> listRunsWithoutTrigger() {
        return sql.queryRunIds(RUNS_WITHOUT_TRIGGER);
    }

    private boolean lockAndReadWakeUp(RunId run) {
        return sql.isTrue(LOCK_RUN, run.value());
    }

    private void defer(RunId run, Optional<Instant> nextPoll) {
        PendingTriggers pending = (PendingTriggers) transactions.getResource(PendingTriggers.class);
        if (pending == null) {
            pending = new PendingTriggers();
            transactions.putResource(PendingTriggers.class, pending);
            // Interposed synchronizations run after Hibernate has flushed.
            transactions.registerInterposedSynchronization(pending);
        }
        pending.nextPolls.put(run, nextPoll);
    }

    private void write(Map<RunId, Optional<Instant>> nextPolls) {
        audit.flush();
        // Two trigger rows could deadlock with Quartz, unless its lock is taken first.
        if (nextPolls.size() == 1 && tryToMove(nextPolls.entrySet().iterator().next())) {
            return;
        }
        sql.execute("select " + RunJobStore.LIMIT_IDLE_TIME);
        nextPolls.forEach((run, nextPoll) -> nextPoll.ifPresentOrElse(
                at -> scheduler.storeTrigger(run, toFireTime(at)), () -> scheduler.deleteTrigger(run)));
        if (nextPolls.values().stream().flatMap(Optional::stream).anyMatch(this::isDue)) {
            notifier.notifyRunDue();
        }
    }

    /**
     * Moves an existing trigger with one statement, so that the usual outcome of a poll does not hold Quartz's cluster-wide lock while
     * its commit waits for the disk. Quartz overwrites the time only when it fires the trigger, and that poll sees this transaction.
     */
    private boolean tryToMove(Map.Entry<RunId, Optional<Instant>> nextPoll) {
        if (nextPoll.getValue().isEmpty()) {
            return false;
        }
        Instant at = nextPoll.getValue().get();
        Optional<Boolean> isBlocked = moveTrigger(nextPoll.getKey(), at);
        // A blocked trigger needs no notification: the end of its poll signals the scheduler.
        if (isBlocked.equals(Optional.of(false)) && isDue(at)) {
            notifier.notifyRunDue();
        }
        return isBlocked.isPresent();
    }

    /** Returns whether a poll in progress blocks the trigger; empty if the run has no trigger. */
    private Optional<Boolean> moveTrigger(RunId run, Instant at) {
        long millis = toFireTime(at).toEpochMilli();
        return sql.query(MOVE_TRIGGER, row -> row.getBoolean(1), millis, millis, run.toString()).stream()
                .findFirst();
    }

    /** Quartz uses the machine's clock. If that is slightly behind the database's, a poll that is due must not wait for it. */
    private Instant toFireTime(Instant at) {
        Instant machineTime = Clock.systemUTC().instant();
        return isDue(at) && machineTime.isBefore(at) ? machineTime : at;
    }

    private boolean isDue(Instant at) {
        return !at.isAfter(clock.instant());
    }

    /** The trigger changes of one transaction. */
    private final class PendingTriggers implements Synchronization {

        /** An empty time deletes the trigger. */
        private final Map<RunId, Optional<Instant>> nextPolls = new HashMap<>();

        @Override
        public void beforeCompletion() {
            write(nextPolls);
        }

        @Override
        public void afterCompletion(int status) {}
    }
}
