package io.convoy.migration.execution.scheduler;

import io.convoy.common.base.RunId;
import io.convoy.common.database.IdleMode;
import io.convoy.migration.execution.runner.ExecutionSettings;
import io.convoy.migration.execution.triggers.FiredTrigger;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jboss.logging.Logger;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.SimpleScheduleBuilder;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.quartz.TriggerKey;
import org.quartz.impl.DirectSchedulerFactory;
import org.quartz.impl.SchedulerRepository;
import org.quartz.impl.jdbcjobstore.InvalidConfigurationException;
import org.quartz.impl.jdbcjobstore.PostgreSQLDelegate;
import org.quartz.simpl.SimpleThreadPool;
import org.quartz.utils.ConnectionProvider;
import org.quartz.utils.DBConnectionManager;

/**
 * The clustered Quartz scheduler that polls runs: one {@link PollRunJob} and one trigger per run, both named by the run's id.
 *
 * <p>It has its own threads, so that polls cannot delay the recurring jobs in Quarkus' scheduler.
 */
@Singleton
class RunScheduler {

    private static final Logger LOG = Logger.getLogger(RunScheduler.class);

    /** The value of {@code sched_name} in Quartz's tables; the SQL in this package repeats it. */
    private static final String NAME = "runs";

    /**
     * The interval at which an idle scheduler looks for due triggers; Quartz allows no shorter one. A trigger that was
     * stored without notifying the schedulers is found within this time.
     */
    private static final long IDLE_WAIT_MILLIS = 1_000;

    /**
     * The maximum length of the {@code pid@host} part of the Quartz instance id. The id must fit, with a counter that
     * Quartz appends, into a column of 95 characters.
     */
    private static final int MAX_PROCESS_NAME_LENGTH = 64;

    /** Each poll holds the read lock, so the write lock is free once all polls have ended. */
    private final ReadWriteLock pollsInProgress = new ReentrantReadWriteLock();

    /**
     * The job store, which takes over the polls of any instance that has sent no heartbeat for the time that the
     * {@code lease} setting gives.
     */
    private final RunJobStore store;

    private final Scheduler quartz;

    RunScheduler(DataSource database, ExecutionSettings settings, IdleMode idleMode) {
        String instanceId = createInstanceId();
        DBConnectionManager.getInstance().addConnectionProvider(instanceId, new PooledConnections(database));
        store = new RunJobStore(instanceId, settings.lease(), idleMode::isIdle);
        store.setMakeThreadsDaemons(true);
        SimpleThreadPool threads = new SimpleThreadPool(settings.workers(), Thread.NORM_PRIORITY);
        threads.setThreadNamePrefix("run-worker");
        threads.setMakeThreadsDaemons(true);
        try {
            store.setDriverDelegateClass(PostgreSQLDelegate.class.getName());
            DirectSchedulerFactory factory = DirectSchedulerFactory.getInstance();
            factory.createScheduler(NAME, instanceId, threads, store, null, 0, IDLE_WAIT_MILLIS, -1);
            quartz = factory.getScheduler(NAME);
        } catch (SchedulerException | InvalidConfigurationException e) {
            throw new IllegalStateException("The scheduler of runs cannot be created", e);
        }
        // Quartz's JVM-wide registry allows only one scheduler per name. Convoy does not use the registry, so this
        // scheduler is removed from it, which lets another with the same name be created in this JVM.
        SchedulerRepository.getInstance().remove(NAME);
    }

    /**
     * Returns a unique Quartz instance id of the form {@code pid@host/random}. The random part is needed because a
     * restarted container may have the same pid and host name.
     */
    private static String createInstanceId() {
        String process = ManagementFactory.getRuntimeMXBean().getName();
        return process.substring(0, Math.min(process.length(), MAX_PROCESS_NAME_LENGTH)) + "/"
                + UUID.randomUUID().toString().substring(0, 8);
    }

    String instanceId() {
        return store.getInstanceId();
    }

    /** Starts or resumes firing triggers. */
    void start(Consumer<FiredTrigger> poller) {
        call(() -> {
            quartz.setJobFactory((bundle, scheduler) -> new PollRunJob(trigger -> poll(poller, trigger)));
            quartz.start();
        });
    }

    private void poll(Consumer<FiredTrigger> poller, FiredTrigger trigger) {
        pollsInProgress.readLock().lock();
        try {
            poller.accept(trigger);
        } finally {
            pollsInProgress.readLock().unlock();
        }
    }

    /** Stops firing triggers; polls in progress continue. */
    void standby() {
        call(quartz::standby);
    }

    /** Makes the scheduler look for due triggers immediately. */
    void signal() {
        store.signal();
    }

    /**
     * Stores or replaces the Quartz job and trigger that poll a run. Joins the caller's transaction, which holds
     * Quartz's cluster-wide lock from then on.
     *
     * <p>The trigger repeats every second until it is rescheduled or deleted, so a poll that ends without storing an
     * outcome is retried. It ignores misfires, so a late trigger fires at once and does not wait for Quartz's misfire
     * handler.
     */
    void storeTrigger(RunId run, Instant at) {
        JobDetail job =
                JobBuilder.newJob(PollRunJob.class).withIdentity(run.toString()).build();
        Trigger trigger = TriggerBuilder.newTrigger()
                .withIdentity(run.toString())
                .startAt(Date.from(at))
                .withSchedule(
                        SimpleScheduleBuilder.repeatSecondlyForever().withMisfireHandlingInstructionIgnoreMisfires())
                .build();
        call(() -> quartz.scheduleJob(job, Set.of(trigger), true));
    }

    /** Deletes a run's job and trigger. Joins the caller's transaction, which holds Quartz's lock from then on. */
    void deleteTrigger(RunId run) {
        call(() -> quartz.unscheduleJob(TriggerKey.triggerKey(run.toString())));
    }

    /**
     * Resets triggers that Quartz would never fire again, because they are still marked as acquired or blocked although
     * no worker executes them.
     */
    void repairTriggers() {
        call(() -> store.repairTriggers(() ->
                listPolls().stream().map(JobExecutionContext::getFireInstanceId).toArray(String[]::new)));
    }

    /** Stops firing triggers, waits for the polls in progress, and interrupts those that outlast the timeout. */
    void drain(Duration timeout) throws InterruptedException {
        standby();
        if (pollsInProgress.writeLock().tryLock(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            pollsInProgress.writeLock().unlock();
            return;
        }
        for (JobExecutionContext poll : listPolls()) {
            LOG.warnf(
                    "Convoy stopped while working on run %s; another instance continues it",
                    poll.getJobDetail().getKey().getName());
            call(() -> quartz.interrupt(poll.getFireInstanceId()));
        }
    }

    /**
     * Shuts Quartz down, which ends this instance's cluster check-ins. Other instances then recover the polls that it
     * leaves unfinished.
     */
    @PreDestroy
    void shutdown() {
        call(quartz::shutdown);
    }

    private List<JobExecutionContext> listPolls() {
        try {
            return quartz.getCurrentlyExecutingJobs();
        } catch (SchedulerException e) {
            throw new IllegalStateException("The polls in progress cannot be listed", e);
        }
    }

    private interface QuartzCall {
        void run() throws SchedulerException;
    }

    private static void call(QuartzCall call) {
        try {
            call.run();
        } catch (SchedulerException e) {
            throw new IllegalStateException("The scheduler of runs failed: " + e.getMessage(), e);
        }
    }

    /** Hands Quartz the application's connections, which join the caller's transaction if there is one. */
    private record PooledConnections(DataSource database) implements ConnectionProvider {
        @Override
        public Connection getConnection() throws SQLException {
            return database.getConnection();
        }

        @Override
        public void initialize() {}

        @Override
        public void shutdown() {}
    }
}
