package io.convoy.migration.execution.scheduler;

import io.convoy.common.database.PreparedStatements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * Selects the instance that fires the recurring jobs: the candidate with the lowest Quartz instance id. A candidate
 * holds an advisory lock, which ends when it is killed or goes to standby, and has a recent check-in, which ends when
 * it hangs. Two instances may both be selected for a moment, so the jobs must not rely on being alone.
 */
final class RecurringJobElection {

    /** An SQL condition whose parameter is this instance's id. Four check-in intervals make one lease. */
    static final String IS_ELECTED = """
            not exists (select from qrtz_scheduler_state
                        where case when sched_name = 'runs' and instance_name < ?
                                    and last_checkin_time + 4 * checkin_interval > extract(epoch from clock_timestamp()) * 1000
                                   then not pg_try_advisory_xact_lock(hashtextextended(instance_name, 0)) end)
            """;

    private final Connection connection;
    private final String instanceId;
    private boolean isCandidate;

    /** The candidacy ends with the connection's session. */
    RecurringJobElection(Connection connection, String instanceId) {
        this.connection = connection;
        this.instanceId = instanceId;
    }

    /** The lock is shared, because the database may not have noticed yet that this instance's previous session has ended. */
    void setCandidate(boolean shouldBeCandidate) throws SQLException {
        if (shouldBeCandidate != isCandidate) {
            String function = shouldBeCandidate ? "pg_advisory_lock_shared" : "pg_advisory_unlock_shared";
            try (PreparedStatement statement = PreparedStatements.prepare(
                    connection, "select " + function + "(hashtextextended(?, 0))", instanceId)) {
                statement.execute();
            }
            isCandidate = shouldBeCandidate;
        }
    }
}
