package io.convoy.cli.client;

import io.convoy.cli.demo.TestStandby;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Simulates a full disk for a PostgreSQL server by limiting the size of its files. The tables that Convoy writes most
 * are first grown to that limit, so that they cannot grow further. A lower limit also blocks the write-ahead log.
 */
final class FullDisk implements AutoCloseable {

    /** The limit equals the size of a write-ahead log segment, so that the log can still be written. */
    private static final String TABLE_SIZE_LIMIT = Integer.toString(16 * 1024 * 1024);

    private static final String TINY_SIZE_LIMIT = Integer.toString(64 * 1024);

    /** These statements leave space for only one row per page, so that each new row needs a new page. */
    private static final List<String> PADDING_STATEMENTS = List.of(
            "alter table step_attempt set (fillfactor = 10, autovacuum_enabled = off)",
            "alter table audit_entry set (fillfactor = 10, autovacuum_enabled = off)",
            "alter table step_attempt add column if not exists padding text default repeat('x', 900)",
            "alter table audit_entry add column if not exists padding text default repeat('x', 900)");

    /** These statements insert more rows than a table at the size limit has pages. */
    private static final List<String> FILLER_INSERTS = List.of("""
            insert into step_attempt (run, step, direction, number, epoch, started_at, notes)
            select gen_random_uuid(), 'full', 'FORWARD', number, 0, now(), '[]' from generate_series(1, 2100) number
            """, """
            insert into audit_entry (sequence, at, actor, act, subject, details, previous, hash)
            select -number, now(), 'ann', 'full', 'full', '', '', '' from generate_series(1, 2100) number
            """);

    private final TestStandby postgres;

    FullDisk(TestStandby postgres) throws SQLException {
        this.postgres = postgres;
        try (Connection connection = postgres.connect();
                Statement statement = connection.createStatement()) {
            for (String sql : PADDING_STATEMENTS) {
                statement.execute(sql);
            }
            statement.execute("set session_replication_role to replica");
            // The rows are rolled back and never visible, but the space that they took stays allocated.
            connection.setAutoCommit(false);
            for (String sql : FILLER_INSERTS) {
                statement.execute(sql);
            }
            connection.rollback();
        }
    }

    void fill() throws IOException {
        limitFileSize(TABLE_SIZE_LIMIT);
    }

    /** Also blocks the write-ahead log. PostgreSQL then crashes, and either fails to recover or stays down. */
    void fillIncludingWal() throws IOException {
        limitFileSize(TINY_SIZE_LIMIT);
    }

    void freeSpace() throws IOException {
        limitFileSize("unlimited");
    }

    /** Sets the limit on all running PostgreSQL processes. Later ones inherit it from the postmaster. */
    private void limitFileSize(String bytes) throws IOException {
        if (!postgres.control().isRunning()) {
            return;
        }
        ProcessHandle postmaster = postgres.control().process();
        limitFileSize(postmaster, bytes);
        for (ProcessHandle child : postmaster.children().toList()) {
            limitFileSize(child, bytes);
        }
    }

    private static void limitFileSize(ProcessHandle process, String bytes) throws IOException {
        try {
            // Only the soft limit is set, because it can be raised again without privileges.
            TestCommand.run(List.of("prlimit", "--pid", Long.toString(process.pid()), "--fsize=" + bytes + ":"));
        } catch (IOException e) {
            // A process that has exited in the meantime needs no limit.
            if (process.isAlive()) {
                throw e;
            }
        }
    }

    @Override
    public void close() throws IOException {
        freeSpace();
    }
}
