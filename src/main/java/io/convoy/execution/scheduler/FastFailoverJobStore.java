package io.convoy.execution.scheduler;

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
 * A Quartz job store that recovers the jobs of a failed instance 1.5 seconds after a missed check-in, instead of the built-in 7.5
 * seconds. {@code application.properties} refers to this class by name.
 */
@SuppressWarnings("unchecked") // JobStoreCMT overrides a generic method without its type parameter.
public class FastFailoverJobStore extends JobStoreCMT {

    /** Quartz would log under the name of the subclass, outside the categories that are configured for it. */
    private static final Logger QUARTZ_LOG = LoggerFactory.getLogger(JobStoreSupport.class);

    private static final long BUILT_IN_GRACE_MILLIS = 7_500;
    private static final long MAX_CLOCK_LEAD_MILLIS = 10_000;

    private final long graceMillis;
    private volatile boolean isInStandby;

    public FastFailoverJobStore() {
        this(Duration.ofMillis(1_500));
    }

    FastFailoverJobStore(Duration grace) {
        this.graceMillis = grace.toMillis();
    }

    /** A check-in from the future comes from a wrong clock. It would delay the recovery of that instance by the clock's error. */
    @Override
    protected long calcFailedIfAfter(SchedulerStateRecord instance) {
        return instance.getCheckinTimestamp() > System.currentTimeMillis() + MAX_CLOCK_LEAD_MILLIS
                ? 0
                : super.calcFailedIfAfter(instance) - BUILT_IN_GRACE_MILLIS + graceMillis;
    }

    /** An instance in standby may have a wrong clock, by which every other instance would seem to have failed. */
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
