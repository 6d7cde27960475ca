package io.convoy.migration.execution.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.convoy.common.database.DedicatedConnections;
import io.convoy.common.database.Sql;
import io.quarkus.quartz.QuartzScheduler;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.quartz.SchedulerException;
import org.quartz.Trigger;
import org.quartz.TriggerKey;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class RecurringJobElectionTest {

    /** This id sorts before that of every process. */
    private static final String OTHER = "0";

    @Inject
    DataSource database;

    @Inject
    QuartzScheduler scheduler;

    @Test
    void theJobsAreTakenOverFromAnInstanceInStandbyAndFromOneThatHangs() throws SQLException, SchedulerException {
        Sql sql = new Sql(database);
        Connection session = DedicatedConnections.open(database);
        try {
            RecurringJobElection other = new RecurringJobElection(session, OTHER);
            sql.execute(
                    "insert into qrtz_scheduler_state values ('runs', ?, ?, 3600000)",
                    OTHER,
                    System.currentTimeMillis());
            other.setCandidate(true);
            awaitFiring(false);
            Date byAWrongClock = Date.from(Instant.now().plus(Duration.ofHours(1)));
            scheduler
                    .getScheduler()
                    .rescheduleJob(
                            readTrigger().getKey(),
                            readTrigger()
                                    .getTriggerBuilder()
                                    .startAt(byAWrongClock)
                                    .build());
            other.setCandidate(false);
            awaitFiring(true);
            assertThat(readTrigger().getNextFireTime()).isBefore(byAWrongClock);

            other.setCandidate(true);
            awaitFiring(false);
            sql.execute("update qrtz_scheduler_state set last_checkin_time = 0 where instance_name = ?", OTHER);
            awaitFiring(true);
        } finally {
            DedicatedConnections.discard(session);
            sql.execute("delete from qrtz_scheduler_state where instance_name = ?", OTHER);
        }
    }

    private Trigger readTrigger() throws SchedulerException {
        return scheduler.getScheduler().getTrigger(TriggerKey.triggerKey("admission", Scheduler.class.getName()));
    }

    private void awaitFiring(boolean isFiring) {
        await().atMost(Duration.ofMinutes(1)).until(() -> scheduler.isRunning() == isFiring);
    }
}
