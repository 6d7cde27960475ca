package io.convoy.migration.execution.scheduler;

import io.quarkus.quartz.QuartzScheduler;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.Date;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.SimpleTrigger;
import org.quartz.TriggerKey;
import org.quartz.impl.matchers.GroupMatcher;

/** Switches the firing of this instance's recurring jobs on and off. */
@Singleton
class RecurringJobs {

    private final QuartzScheduler scheduler;

    RecurringJobs(QuartzScheduler scheduler) {
        this.scheduler = scheduler;
    }

    void setFiring(boolean shouldFire) {
        if (shouldFire && !scheduler.isRunning()) {
            advancePostponedTriggers(scheduler.getScheduler());
            scheduler.resume();
        } else if (!shouldFire && scheduler.isRunning()) {
            scheduler.pause();
        }
    }

    /** A trigger that was set while the machine's clock was an hour ahead would rest for that hour after its correction. */
    private static void advancePostponedTriggers(Scheduler quartz) {
        try {
            for (TriggerKey key : quartz.getTriggerKeys(GroupMatcher.anyTriggerGroup())) {
                if (quartz.getTrigger(key) instanceof SimpleTrigger trigger) {
                    Instant latest = Clock.systemUTC().instant().plusMillis(trigger.getRepeatInterval());
                    if (trigger.getNextFireTime().toInstant().isAfter(latest)) {
                        quartz.rescheduleJob(
                                key,
                                trigger.getTriggerBuilder()
                                        .startAt(Date.from(latest))
                                        .build());
                    }
                }
            }
        } catch (SchedulerException e) {
            throw new IllegalStateException("The triggers of the recurring jobs cannot be checked", e);
        }
    }
}
