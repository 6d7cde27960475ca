package io.convoy.execution.scheduler;

import io.convoy.base.RunId;
import io.convoy.execution.triggers.RunTriggers;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.inject.Singleton;
import java.time.OffsetDateTime;
import javax.sql.DataSource;

/**
 * Supports the upgrade from releases before 0.2.0, whose instances poll runs from the table {@code run_turn} and write heartbeats to the
 * table {@code instance}. While one of them is alive it drives all runs; afterwards its schedule is moved to Quartz.
 */
@Singleton
class LegacyQueue {

    /** A heartbeat far in the future was written under another clock, for example before the database was restored elsewhere. */
    static final String HAS_LIVE_INSTANCE = """
            exists (select from instance
                    where alive_until between clock_timestamp() and clock_timestamp() + interval '10 minutes')
            """;

    private static final String WAKE_UP = """
            insert into run_turn (run, due_at, nudged, turn) values (?, now(), false, 0)
            on conflict (run) do update set due_at = least(run_turn.due_at, now()), nudged = true
            """;
    private static final String SCHEDULED_RUNS = "select run from run_turn where due_at is not null order by due_at";
    private static final String TAKE_ENTRY =
            "delete from run_turn where run = ? and due_at is not null returning due_at";

    private final Sql sql;
    private volatile boolean isActive;

    LegacyQueue(DataSource database) {
        this.sql = new Sql(database);
    }

    /** Records whether an instance of an older release is alive. */
    void setActive(boolean isActive) {
        this.isActive = isActive;
    }

    /** Has the older instances poll the run now. They lock the queue's row before the run's row, so the caller does too. */
    void forwardWakeUp(RunId run) {
        if (isActive) {
            sql.execute(WAKE_UP, run.value());
        }
    }

    void forwardRemoval(RunId run) {
        if (isActive) {
            sql.execute("delete from run_turn where run = ?", run.value());
        }
    }

    /** Replaces each entry by a trigger with the same due time, in one transaction per run. */
    void moveEntriesTo(RunTriggers triggers) {
        for (RunId run : sql.queryRunIds(SCHEDULED_RUNS)) {
            QuarkusTransaction.requiringNew()
                    .run(() -> sql.query(TAKE_ENTRY, row -> row.getObject(1, OffsetDateTime.class), run.value())
                            .forEach(dueAt -> triggers.schedule(run, dueAt.toInstant())));
        }
    }
}
