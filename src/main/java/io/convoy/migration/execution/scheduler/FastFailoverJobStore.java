package io.convoy.migration.execution.scheduler;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import org.quartz.JobPersistenceException;
import org.quartz.impl.jdbcjobstore.JobStoreCMT;
import org.quartz.impl.jdbcjobstore.JobStoreSupport;
import org.quartz.impl.jdbcjobstore.SchedulerStateRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Quartz job store that recovers the jobs of a failed instance soon after a missed check-in, instead of after the built-in 7.5
 * seconds.
 */
@SuppressWarnings(
        "unchecked") // The warning is suppressed because the superclass JobStoreCMT overrides a generic method without
// its type parameter.
class FastFailoverJobStore extends JobStoreCMT {

    /**
     * The logger of Quartz's own job store. Quartz would otherwise log under the name of this subclass, to which the
     * configured log levels do not apply.
     */
    private static final Logger QUARTZ_LOG = LoggerFactory.getLogger(JobStoreSupport.class);

    /** The grace period that Quartz hard-codes in {@code calcFailedIfAfter}. */
    private static final long BUILT_IN_GRACE_MILLIS = 7_500;

    private static final long MAX_CLOCK_LEAD_MILLIS = 10_000;

    private final long graceMillis;
    private volatile boolean isInStandby;

    FastFailoverJobStore(Duration grace) {
        this.graceMillis = grace.toMillis();
    }

    /**
     * Returns the time after which an instance that has not checked in counts as failed, with a shorter grace period
     * than Quartz's. An instance whose last check-in is more than ten seconds in the future counts as failed at once,
     * because its wrong clock would otherwise delay the recovery of its jobs.
     */
    @Override
    protected long calcFailedIfAfter(SchedulerStateRecord instance) {
        return instance.getCheckinTimestamp() > System.currentTimeMillis() + MAX_CLOCK_LEAD_MILLIS
                ? 0
                : super.calcFailedIfAfter(instance) - BUILT_IN_GRACE_MILLIS + graceMillis;
    }

    /**
     * Finds the failed instances, or none while this scheduler is in standby. Convoy puts it in standby if this
     * machine's clock is wrong, and by that clock every other instance could seem to have failed.
     */
    @Override
    protected List<SchedulerStateRecord> findFailedInstances(Connection connection) throws JobPersistenceException {
        return isInStandby ? List.of() : super.findFailedInstances(connection);
    }

    @Override
    public void schedulerPaused() {
        isInStandby = true;
        super.schedulerPaused();
    }

    @Override
    public void schedulerResumed() {
        isInStandby = false;
        super.schedulerResumed();
    }

    @Override
    protected Logger getLog() {
        return QUARTZ_LOG;
    }
}
