package io.convoy.cli.client;

import io.convoy.cli.server.TestPostgres;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Blocks Convoy's transactions inside the database at a chosen point, without any test hook in Convoy: a trigger
 * requests a lock that the test holds.
 *
 * <p>If Convoy is killed while its backend waits in COMMIT, the transaction still commits once the lock is released. If
 * the backend waits earlier, it aborts. A real crash can have either result.
 */
public final class KillFaults implements AutoCloseable {

    private static final String INSTALL_SQL = """
            create table fault (key bigint primary key, run uuid not null, direction text not null, point text not null);

            create function wait_at(at_run uuid, at_step text, at_direction text, at_point text) returns void as $$
            declare found_key bigint;
            begin
                select key into found_key from fault
                where run = at_run and at_step = 'cell' and direction = at_direction and point = at_point;
                if found_key is not null then
                    perform pg_advisory_xact_lock_shared(found_key);
                end if;
            end $$ language plpgsql;

            create function wait_in() returns trigger as $$
            begin
                perform wait_at(new.run, new.step, new.direction, tg_argv[0]);
                return new;
            end $$ language plpgsql;

            create trigger in_claim before insert on step_attempt
                for each row execute function wait_in('IN_CLAIM');
            create trigger in_settlement before update on step_attempt
                for each row when (new.result is not null) execute function wait_in('IN_SETTLEMENT');
            create constraint trigger at_commit_of_claim after insert on step_attempt
                deferrable initially deferred for each row execute function wait_in('AT_COMMIT_OF_CLAIM');
            create constraint trigger at_commit_of_later_claim after update on step_attempt
                deferrable initially deferred for each row when (new.result is null and old.epoch <> new.epoch)
                execute function wait_in('AT_COMMIT_OF_CLAIM');
            create constraint trigger at_commit_of_settlement after update on step_attempt
                deferrable initially deferred for each row when (new.result is not null)
                execute function wait_in('AT_COMMIT_OF_SETTLEMENT');
            """;

    private static final String ARM_SQL = "insert into fault (key, run, direction, point) values (?, ?, ?, ?)";

    /** In {@code pg_locks}, a 64-bit lock key appears as two 32-bit halves. */
    private static final String COUNT_WAITERS_SQL = """
            select count(*) from pg_locks
            where locktype = 'advisory' and not granted and classid = ?::bigint::oid and objid = ?::bigint::oid
            """;

    private final Connection lockConnection;

    public KillFaults(TestPostgres postgres) throws SQLException {
        lockConnection = postgres.connect();
    }

    public static void installTriggers(TestPostgres postgres) throws SQLException {
        try (Connection connection = postgres.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(INSTALL_SQL);
        }
    }

    public void armFault(KillCell cell) throws SQLException {
        executeWithKey("select pg_advisory_lock(?)", cell.lockKey());
        try (PreparedStatement statement = lockConnection.prepareStatement(ARM_SQL)) {
            statement.setLong(1, cell.lockKey());
            statement.setObject(2, cell.run().value());
            statement.setString(3, cell.direction());
            statement.setString(4, cell.point().name());
            statement.executeUpdate();
        }
    }

    public boolean isWaiting(KillCell cell) throws SQLException {
        try (PreparedStatement statement = lockConnection.prepareStatement(COUNT_WAITERS_SQL)) {
            statement.setLong(1, cell.lockKey() >>> 32);
            statement.setLong(2, cell.lockKey() & 0xffffffffL);
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getLong(1) > 0;
            }
        }
    }

    public void releaseFault(KillCell cell) throws SQLException {
        executeWithKey("select pg_advisory_unlock(?)", cell.lockKey());
    }

    private void executeWithKey(String sql, long key) throws SQLException {
        try (PreparedStatement statement = lockConnection.prepareStatement(sql)) {
            statement.setLong(1, key);
            statement.execute();
        }
    }

    @Override
    public void close() throws SQLException {
        lockConnection.close();
    }
}
