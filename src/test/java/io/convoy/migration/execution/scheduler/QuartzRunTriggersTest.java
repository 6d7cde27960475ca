package io.convoy.migration.execution.scheduler;

import static io.convoy.program.scheduling.PretendFleet.inTransaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.database.PreparedStatements;
import io.convoy.common.database.Sql;
import io.convoy.migration.execution.triggers.FiredTrigger;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quartz.JobBuilder;
import org.quartz.SchedulerException;
import org.quartz.Trigger.CompletedExecutionInstruction;
import org.quartz.TriggerBuilder;
import org.quartz.impl.jdbcjobstore.SchedulerStateRecord;
import org.quartz.simpl.CascadingClassLoadHelper;
import org.quartz.spi.OperableTrigger;

/**
 * Tests triggers in PostgreSQL under the running scheduler. The test plays a second instance by writing its rows. The runs are paused, so
 * a poll does nothing but delete the trigger.
 */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class QuartzRunTriggersTest {

    private static final String OTHER_INSTANCE = "other";
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Instant inAnHour = Instant.now().plusSeconds(3600).truncatedTo(ChronoUnit.MILLIS);
    private final List<RunId> runs = new ArrayList<>();
    private final QuartzRunTriggers triggers;
    private final LegacyQueue legacyQueue;
    private final Sql sql;

    QuartzRunTriggersTest(QuartzRunTriggers triggers, LegacyQueue legacyQueue, DataSource database) {
        this.triggers = triggers;
        this.legacyQueue = legacyQueue;
        this.sql = new Sql(database);
    }

    @BeforeEach
    void registerOtherInstance() {
        sql.execute(
                "insert into qrtz_scheduler_state values ('runs', ?, ?, 3600000)",
                OTHER_INSTANCE,
                System.currentTimeMillis());
    }

    @AfterEach
    void deleteRunsAndOtherInstance() {
        for (RunId run : runs) {
            commit(() -> triggers.remove(run));
            commit(() -> {
                // The drift monitor adds a row for any active run. The lock keeps it from doing so between the
                // deletions.
                sql.execute("select id from run where id = ? for update", run.value());
                sql.execute("delete from run_watch where run = ?", run.value());
                sql.execute("delete from run where id = ?", run.value());
            });
        }
        sql.execute("delete from qrtz_fired_triggers where instance_name = ?", OTHER_INSTANCE);
        sql.execute("delete from qrtz_scheduler_state where instance_name = ?", OTHER_INSTANCE);
    }

    @Test
    void aTriggerIsCommittedOrRolledBackWithItsTransaction() {
        RunId run = createScheduledRun();

        rollBack(() -> triggers.schedule(run, inAnHour.plusSeconds(1)));
        rollBack(() -> triggers.remove(run));
        assertThat(findNextPoll(run)).contains(inAnHour);

        commit(() -> triggers.schedule(run, inAnHour.plusSeconds(1)));
        assertThat(findNextPoll(run)).contains(inAnHour.plusSeconds(1));
    }

    @Test
    void aCommitThatFailsAfterTheTriggerWasWrittenLeavesNoTrigger() {
        RunId run = createRun();
        sql.execute("create table if not exists fails_at_commit (id int unique deferrable initially deferred)");

        assertThatThrownBy(() -> commit(() -> {
                    triggers.schedule(run, inAnHour);
                    sql.execute("insert into fails_at_commit values (1), (1)");
                }))
                .isInstanceOf(RuntimeException.class);

        sql.execute("drop table fails_at_commit");
        assertThat(findNextPoll(run)).isEmpty();
    }

    @Test
    void theStoredNameOfTheJobClassNeverChanges() {
        RunId run = createScheduledRun();

        assertThat(sql.query(
                        "select job_class_name from qrtz_job_details where job_name = ?",
                        row -> row.getString(1),
                        run.toString()))
                .containsExactly("io.convoy.execution.scheduler.PollRunJob");
    }

    @Test
    void aWakeUpDuringAPollCausesExactlyOneMorePoll() {
        RunId run = createScheduledRun();
        FiredTrigger fired = fireOnOtherInstance(run);

        commit(() -> triggers.wakeUp(run));
        commit(() -> triggers.schedule(run, inAnHour));
        assertThat(findNextPoll(run).orElseThrow()).isBefore(inAnHour);
        assertThat(readState(run)).isEqualTo("BLOCKED");

        assertThat(inTransaction(() -> triggers.lockForClaim(fired))).isTrue();
        commit(() -> triggers.schedule(run, inAnHour));
        assertThat(findNextPoll(run)).contains(inAnHour);
    }

    @Test
    void aWakeUpDuringThePollThatSuspendsARunIsNotLost() {
        RunId run = createScheduledRun();
        FiredTrigger fired = fireOnOtherInstance(run);

        commit(() -> triggers.wakeUp(run));
        commit(() -> triggers.suspend(run));
        assertThat(findNextPoll(run).orElseThrow()).isBefore(inAnHour);

        assertThat(inTransaction(() -> triggers.lockForClaim(fired))).isTrue();
        commit(() -> triggers.suspend(run));
        assertThat(findNextPoll(run)).isEmpty();
    }

    @Test
    void thePollOfAFailedInstanceIsTakenOverAndItsFiringCannotClaim() {
        RunId run = createScheduledRun();
        FiredTrigger fired = fireOnOtherInstance(run);
        commit(() -> triggers.wakeUp(run));

        sql.execute("update qrtz_scheduler_state set last_checkin_time = 0 where instance_name = ?", OTHER_INSTANCE);

        awaitPoll(run);
        assertThat(inTransaction(() -> triggers.lockForClaim(fired))).isFalse();
    }

    @Test
    void misfiredAndStuckTriggersAreFired() {
        for (String state : List.of("WAITING", "ERROR", "BLOCKED", "ACQUIRED", "COMPLETE")) {
            sql.execute(
                    "update qrtz_triggers set trigger_state = ?, next_fire_time = ? where trigger_name = ?",
                    state,
                    System.currentTimeMillis() - 3_600_000,
                    createScheduledRun().toString());
        }
        // One firing belongs to an unknown instance, and the completion of one of this instance's own was lost.
        String ownInstance = await().atMost(TIMEOUT)
                .until(this::listLiveInstances, names -> names.size() == 1)
                .get(0);
        for (String instance : List.of("unknown", ownInstance)) {
            RunId run = createScheduledRun();
            fire(run, instance);
            commit(() -> triggers.wakeUp(run));
        }

        runs.forEach(this::awaitPoll);
    }

    @Test
    void aDrivenRunWithoutATriggerIsFound() {
        RunId unscheduled = createRun();
        RunId scheduled = createScheduledRun();

        rollBack(() -> {
            sql.execute("update run set state = 'RUNNING' where id in (?, ?)", unscheduled.value(), scheduled.value());
            assertThat(triggers.listRunsWithoutTrigger()).contains(unscheduled).doesNotContain(scheduled);
        });
    }

    @Test
    void nothingIsClaimedWhileAnInstanceOfAnOlderReleaseIsAlive() {
        FiredTrigger fired = fireOnOtherInstance(createScheduledRun());

        rollBack(() -> {
            sql.execute("insert into instance values (gen_random_uuid(), 'old', now() + interval '9 minutes')");
            assertThat(triggers.lockForClaim(fired)).isFalse();
            sql.execute("update instance set alive_until = now() + interval '1 year'");
            assertThat(triggers.lockForClaim(fired)).isTrue();
            sql.execute("update instance set alive_until = now() - interval '1 second'");
            assertThat(triggers.lockForClaim(fired)).isTrue();
        });
    }

    @Test
    void theScheduleOfAnOlderReleaseIsTakenOver() {
        RunId run = createRun();
        sql.execute(
                "insert into run_turn (run, due_at, nudged, turn) values (?, ?, false, 7)",
                run.value(),
                inAnHour.atOffset(ZoneOffset.UTC));

        legacyQueue.moveEntriesTo(triggers);

        assertThat(findNextPoll(run)).contains(inAnHour);
        assertThat(sql.isTrue("select true from run_turn where run = ?", run.value()))
                .isFalse();
    }

    @Test
    void anOlderInstanceIsNotifiedOfWakeUps() {
        RunId run = createRun();
        LegacyQueue queue = new LegacyQueue(sql.database());
        queue.setActive(true);

        rollBack(() -> {
            queue.forwardWakeUp(run);
            assertThat(sql.isTrue("select due_at <= now() from run_turn where run = ?", run.value()))
                    .isTrue();
        });
    }

    @Test
    void aStaleInstanceDoesNotUnblockTheTriggerOfAnotherInstancesPoll() throws Exception {
        RunId run = createScheduledRun();
        fireOnOtherInstance(run);
        OperableTrigger stale = (OperableTrigger) TriggerBuilder.newTrigger()
                .withIdentity(run.toString())
                .forJob(run.toString())
                .build();
        stale.setFireInstanceId("recovered");
        RunJobStore store = createJobStore();

        try (Connection connection = sql.database().getConnection()) {
            connection.setAutoCommit(false);
            store.releaseAcquiredTrigger(connection, stale);
            store.triggeredJobComplete(
                    connection,
                    stale,
                    JobBuilder.newJob(PollRunJob.class)
                            .withIdentity(run.toString())
                            .build(),
                    CompletedExecutionInstruction.NOOP);
            connection.commit();
        }

        assertThat(readState(run)).isEqualTo("BLOCKED");
    }

    @Test
    void anInstanceFailsAfterTheTimeoutOrIfItsClockIsFarAhead() throws Exception {
        RunJobStore store = createJobStore();
        SchedulerStateRecord instance = new SchedulerStateRecord();
        instance.setCheckinInterval(900_000);
        long now = System.currentTimeMillis();

        instance.setCheckinTimestamp(now);
        assertThat(store.calcFailedIfAfter(instance)).isEqualTo(now + 3_600_000);

        instance.setCheckinTimestamp(inAnHour.toEpochMilli());
        assertThat(store.calcFailedIfAfter(instance)).isLessThan(now);
    }

    @Test
    void anInstanceInStandbyDeclaresNoOtherInstanceFailed() throws Exception {
        RunJobStore store = createJobStore();

        try (Connection connection = sql.database().getConnection()) {
            connection.setAutoCommit(false);
            PreparedStatements.prepare(connection, "insert into qrtz_scheduler_state values ('runs', 'silent', 0, 500)")
                    .execute();
            assertThat(store.findFailedInstances(connection)).isNotEmpty();
            store.schedulerPaused();
            assertThat(store.findFailedInstances(connection)).isEmpty();
            connection.rollback();
        }
    }

    @SuppressWarnings("NullAway") // The store signals no scheduler in these tests.
    private static RunJobStore createJobStore() throws SchedulerException {
        RunJobStore store = new RunJobStore("unused", Duration.ofHours(1), () -> false);
        store.setInstanceName("runs");
        store.setInstanceId("stale");
        store.initialize(new CascadingClassLoadHelper(), null);
        return store;
    }

    private RunId createRun() {
        RunId run = RunId.random();
        sql.execute(
                """
                insert into run (id, cluster, wave, plan_revision, plan_digest, state, step, direction, reason, epoch,
                                 created_at, changed_at, started_by)
                values (?, ?, 'pilot', 1, ?, 'PAUSED', 0, 'FORWARD', '', 0, now(), now(), 'ann')
                """,
                run.value(),
                "trigger-" + run.toString().substring(0, 8),
                Digest.of("plan").value());
        runs.add(run);
        return run;
    }

    private RunId createScheduledRun() {
        RunId run = createRun();
        commit(() -> triggers.schedule(run, inAnHour));
        return run;
    }

    private FiredTrigger fireOnOtherInstance(RunId run) {
        return fire(run, OTHER_INSTANCE);
    }

    /** Writes what Quartz writes when it starts a job. */
    private FiredTrigger fire(RunId run, String instance) {
        FiredTrigger fired = new FiredTrigger(run, UUID.randomUUID().toString());
        commit(() -> {
            sql.execute("update qrtz_triggers set trigger_state = 'BLOCKED' where trigger_name = ?", run.toString());
            sql.execute("""
                    insert into qrtz_fired_triggers
                    values ('runs', ?, ?, 'DEFAULT', ?, 0, 0, 5, 'EXECUTING', ?, 'DEFAULT', true, false)
                    """, fired.id(), run.toString(), instance, run.toString());
        });
        return fired;
    }

    private List<String> listLiveInstances() {
        return sql.query(
                "select instance_name from qrtz_scheduler_state where sched_name = 'runs' and instance_name <> ?",
                row -> row.getString(1),
                OTHER_INSTANCE);
    }

    private void awaitPoll(RunId run) {
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).until(() -> findNextPoll(run)
                .isEmpty());
    }

    private Optional<Instant> findNextPoll(RunId run) {
        return sql
                .query(
                        "select next_fire_time from qrtz_triggers where trigger_name = ?",
                        row -> Instant.ofEpochMilli(row.getLong(1)),
                        run.toString())
                .stream()
                .findFirst();
    }

    private String readState(RunId run) {
        return sql.query(
                        "select trigger_state from qrtz_triggers where trigger_name = ?",
                        row -> row.getString(1),
                        run.toString())
                .get(0);
    }

    private static void commit(Runnable work) {
        QuarkusTransaction.requiringNew().run(work);
    }

    private static void rollBack(Runnable work) {
        assertThatThrownBy(() -> commit(() -> {
                    work.run();
                    throw new CancellationException();
                }))
                .isInstanceOf(CancellationException.class);
    }
}
