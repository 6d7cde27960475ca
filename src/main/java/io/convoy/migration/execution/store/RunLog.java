package io.convoy.migration.execution.store;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.common.database.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;

/**
 * Keeps the log lines of runs, for operators and exports.
 *
 * <p>Transactions may commit in a different order than that of the ids they insert, so a reader that paged by id would
 * skip lines. Lines therefore get a position only after their commit, from {@link #assignPositions}. Writers take no
 * lock.
 */
@ApplicationScoped
public class RunLog {

    /**
     * Numbers the committed lines that have no position yet. The update takes its snapshot after the advisory lock has
     * been granted, so it sees the positions that the previous holder of the lock assigned.
     */
    private static final String ASSIGN_POSITIONS = """
            do $$ begin
                perform pg_advisory_xact_lock(hashtextextended('run_log', 0));
                update run_log set position = numbered.position
                from (select id, (select coalesce(max(position), 0) from run_log) + row_number() over (order by id) as position
                      from run_log where position is null) numbered
                where run_log.id = numbered.id;
            end $$
            """;

    private final Sql sql;

    public RunLog(DataSource database) {
        this.sql = new Sql(database);
    }

    /**
     * A line with its place in the log.
     *
     * @param auditSequence the sequence number of the last audit entry when the line was written
     */
    public record Entry(long position, long auditSequence, RunLogLine line, boolean isRehearsal) {}

    /** Appends a line in the caller's transaction. */
    public void append(RunLogLine line) {
        sql.execute(
                "insert into run_log (audit_sequence, at, cluster, run, step, is_warning, message)"
                        + " values (coalesce((select sequence from audit_head), 0), ?, ?, ?, ?, ?, ?)",
                line.at(),
                line.cluster().value(),
                line.run().value(),
                line.step().value(),
                line.isWarning(),
                // PostgreSQL cannot store this character, which a node's answer may contain.
                line.message().replace('\0', '?'));
    }

    /** A line of one run. Its polls commit one after another, so a later line has a higher number. */
    public record NumberedLine(long number, Instant at, String step, boolean warning, String message) {

        public NumberedLine redact(UnaryOperator<String> redactor) {
            return new NumberedLine(number, at, step, warning, redactor.apply(message));
        }
    }

    public List<NumberedLine> listLines(RunId run, long afterNumber, int limit) {
        return sql.query(
                "select * from run_log where run = ? and id > ? order by id limit ?",
                RunLog::readLine,
                run.value(),
                afterNumber,
                limit);
    }

    /** Returns the newest lines of a run, the newest first. */
    public List<NumberedLine> listLatestLines(RunId run, int limit) {
        return sql.query(
                "select * from run_log where run = ? order by id desc limit ?", RunLog::readLine, run.value(), limit);
    }

    private static NumberedLine readLine(ResultSet row) throws SQLException {
        return new NumberedLine(
                row.getLong("id"),
                Sql.readInstant(row, "at").orElseThrow(),
                row.getString("step"),
                row.getBoolean("is_warning"),
                row.getString("message").replace(" of run " + row.getString("run"), ""));
    }

    /** Makes all committed lines visible to {@link #listEntries}. */
    public void assignPositions() {
        sql.execute(ASSIGN_POSITIONS);
    }

    public List<Entry> listEntries(long afterPosition, int limit) {
        return sql.query(
                "select *, exists (select" + RehearsalRunStore.REHEARSALS + " and r.id = run_log.run) as rehearsal"
                        + " from run_log where position > ? order by position limit ?",
                RunLog::readEntry,
                afterPosition,
                limit);
    }

    /**
     * Deletes the lines that were written before {@code before} and whose position is at most {@code throughPosition}.
     * The line with the highest position is always kept, because new positions continue from it.
     */
    public void deleteLines(Instant before, long throughPosition) {
        sql.execute(
                "delete from run_log where at < ? and position <= ? and position < (select max(position) from run_log)",
                before,
                throughPosition);
    }

    private static Entry readEntry(ResultSet row) throws SQLException {
        return new Entry(
                row.getLong("position"),
                row.getLong("audit_sequence"),
                new RunLogLine(
                        Sql.readInstant(row, "at").orElseThrow(),
                        new ClusterName(row.getString("cluster")),
                        new RunId(row.getObject("run", UUID.class)),
                        new StepId(row.getString("step")),
                        row.getBoolean("is_warning"),
                        row.getString("message")),
                row.getBoolean("rehearsal"));
    }
}
