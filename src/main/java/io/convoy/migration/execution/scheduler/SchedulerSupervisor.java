package io.convoy.migration.execution.scheduler;

import io.convoy.common.database.DatabaseClock;
import io.convoy.common.database.DatabaseFailure;
import io.convoy.common.database.DatabaseOutageReporter;
import io.convoy.common.database.DedicatedConnections;
import io.convoy.common.database.IdleMode;
import io.convoy.common.database.PreparedStatements;
import io.convoy.migration.execution.store.RunStore;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/**
 * Supervises this instance's two Quartz schedulers, for runs and for recurring jobs. Twice a second it reads the database's clock, starts
 * or stops the schedulers, and repairs triggers. It is a thread and not a Quartz job because it must work when Quartz does not.
 */
@Singleton
class SchedulerSupervisor {

    private static final Logger LOG = Logger.getLogger(SchedulerSupervisor.class);
    /**
     * Reads the database's time, and whether an instance of an older Convoy release is alive. Such instances poll all
     * runs from their own queue, so this instance then stays in standby. The other columns serve the election and the idle mode.
     */
    private static final String STATUS = "select clock_timestamp(), " + LegacyQueue.HAS_LIVE_INSTANCE + ", "
            + RecurringJobElection.IS_ELECTED + ", exists (select from run where " + RunStore.ACTIVE_CONDITION
            + "), (select sequence from audit_head)";

    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final int CYCLES_PER_REPAIR = 2;
    private static final int CYCLES_PER_SCAN_OF_RUNS = 20;
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(10);

    private final DataSource database;
    private final DatabaseClock clock;
    private final DatabaseOutageReporter outages;
    private final RunScheduler runScheduler;
    private final QuartzRunTriggers triggers;
    private final LegacyQueue legacyQueue;
    private final StandbySwitch standbySwitch;
    private final RecurringJobs recurringJobs;
    private final IdleMode idleMode;
    private final StoppableThread thread = new StoppableThread("scheduler-supervisor");
    private long activeCycles;

    SchedulerSupervisor(
            DataSource database,
            DatabaseClock clock,
            DatabaseOutageReporter outages,
            RunScheduler runScheduler,
            RecurringJobs recurringJobs,
            RunPoller poller,
            QuartzRunTriggers triggers,
            LegacyQueue legacyQueue,
            IdleMode idleMode) {
        this.database = database;
        this.clock = clock;
        this.outages = outages;
        this.runScheduler = runScheduler;
        this.triggers = triggers;
        this.legacyQueue = legacyQueue;
        this.recurringJobs = recurringJobs;
        this.idleMode = idleMode;
        this.standbySwitch = new StandbySwitch(() -> runScheduler.start(poller::poll), runScheduler::standby);
    }

    /**
     * Starts the supervisor thread. The late priority makes it run after every startup observer that may still abort
     * the server's start.
     */
    void start(@Observes @Priority(Interceptor.Priority.PLATFORM_AFTER) StartupEvent event) {
        thread.start(this::superviseUntilFailure);
    }

    void stop(@Observes ShutdownEvent event) throws InterruptedException {
        thread.stop();
        runScheduler.drain(DRAIN_TIMEOUT);
    }

    private void superviseUntilFailure() {
        try {
            Connection connection = DedicatedConnections.open(database);
            try {
                outages.recordSuccessfulWrite();
                RecurringJobElection election = new RecurringJobElection(connection, runScheduler.instanceId());
                do {
                    supervise(connection, election);
                } while (thread.sleep(INTERVAL));
            } finally {
                DedicatedConnections.discard(connection);
                recurringJobs.setFiring(false);
            }
        } catch (SQLException e) {
            outages.recordFailure(new DatabaseFailure(e));
        } catch (RuntimeException e) {
            DatabaseFailure.findIn(e)
                    .ifPresentOrElse(
                            outages::recordFailure,
                            () -> LOG.error("The schedulers could not be checked; Convoy tries again", e));
        }
    }

    private void supervise(Connection connection, RecurringJobElection election) throws SQLException {
        boolean isOlderReleaseAlive;
        boolean isElected;
        long askedNanos = System.nanoTime();
        try (PreparedStatement statement = PreparedStatements.prepare(connection, STATUS, runScheduler.instanceId());
                ResultSet row = statement.executeQuery()) {
            row.next();
            clock.synchronize(row.getObject(1, OffsetDateTime.class).toInstant(), askedNanos);
            isOlderReleaseAlive = row.getBoolean(2);
            isElected = row.getBoolean(3);
            idleMode.recordObservation(row.getBoolean(4), row.getLong(5));
        }
        outages.clearIfRecovered();
        legacyQueue.setActive(isOlderReleaseAlive);
        boolean isActive = standbySwitch.update(clock.localClockOffset(), isOlderReleaseAlive);
        election.setCandidate(isActive);
        recurringJobs.setFiring(isActive && isElected);
        if (isActive && !idleMode.isIdle()) {
            maintainTriggers(activeCycles++);
        }
    }

    /**
     * Converts the entries in the queue table of earlier Convoy releases to triggers, and releases stuck triggers. Less
     * often, it also creates the missing triggers of runs that should be polled.
     */
    private void maintainTriggers(long cycle) {
        if (cycle % CYCLES_PER_REPAIR == 0) {
            legacyQueue.moveEntriesTo(triggers);
            runScheduler.repairTriggers();
        }
        if (cycle % CYCLES_PER_SCAN_OF_RUNS == 0) {
            triggers.listRunsWithoutTrigger()
                    .forEach(run -> QuarkusTransaction.requiringNew().run(() -> triggers.wakeUp(run)));
        }
    }
}
