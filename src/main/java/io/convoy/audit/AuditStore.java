package io.convoy.audit;

import io.convoy.base.Actor;
import io.convoy.base.Digest;
import io.convoy.database.Parameters;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/**
 * Reads and writes the audit log's tables in the caller's transaction. It uses plain JDBC, because entries are written
 * after Hibernate has flushed everything else.
 */
@ApplicationScoped
class AuditStore {

    private static final String HEAD = "select sequence, hash from audit_head";

    private static final String LOCK_HEAD = HEAD + " for update";

    private static final String MOVE_HEAD = "update audit_head set sequence = ?, hash = ? where sequence = ?";

    private static final String APPEND = """
            insert into audit_entry (sequence, at, actor, act, subject, details, previous, hash)
            values (?, ?, ?, ?, ?, ?, ?, ?)
            """;

    private static final String LIST = """
            select sequence, at, actor, act, subject, details, previous, hash
            from audit_entry
            where sequence > ?
            order by sequence
            limit ?
            """;

    private static final String LIST_ABOUT = """
            select sequence, at, actor, act, subject, details, previous, hash
            from audit_entry
            where subject = ? and sequence > ?
            order by sequence
            limit ?
            """;

    private static final String SEARCH = """
            select sequence, at, actor, act, subject, details, previous, hash
            from audit_entry
            where sequence < ? and %s
            order by sequence desc
            limit ?
            """;

    private static final String NAMING = """
            select sequence, at, actor, act, subject, details, previous, hash
            from audit_entry
            where sequence > ? and exists (select from unnest(?::text[]) name where strpos(details, name) > 0)
            order by sequence
            limit ?
            """;

    private static final String MARKS = """
            select sequence, at, actor, left(details, 4000)
            from audit_entry
            where subject = ? and act = ?
            order by sequence
            """;

    private final DataSource database;

    AuditStore(DataSource database) {
        this.database = database;
    }

    /**
     * Makes the transaction read-only and lets it read from one snapshot. This must be the transaction's first
     * statement.
     */
    void standStill() {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("set transaction isolation level repeatable read, read only");
        } catch (SQLException e) {
            throw new IllegalStateException("The audit log cannot be read", e);
        }
    }

    AuditChain head() {
        return head(HEAD);
    }

    /** Returns the head of the chain and locks it until the transaction ends. */
    AuditChain lockHead() {
        return head(LOCK_HEAD);
    }

    void append(AuditEntry entry) {
        execute(
                APPEND,
                entry.sequence(),
                entry.act().at().atOffset(ZoneOffset.UTC),
                entry.act().actor().name(),
                entry.act().act(),
                entry.act().subject(),
                entry.act().details(),
                entry.previous().value(),
                entry.hash().value());
        execute(MOVE_HEAD, entry.sequence(), entry.hash().value(), entry.sequence() - 1);
    }

    List<AuditEntry> list(long after, int limit) {
        return query(LIST, AuditStore::entry, after, limit);
    }

    List<AuditEntry> listAbout(String subject, long after, int limit) {
        return query(LIST_ABOUT, AuditStore::entry, subject, after, limit);
    }

    /** Returns the entries that match the query, newest first. */
    List<AuditEntry> search(AuditQuery query, long before, int limit) {
        AuditQuery.Condition condition = query.condition();
        List<Object> parameters = new ArrayList<>(condition.parameters());
        parameters.add(0, before);
        parameters.add(limit);
        return query(SEARCH.formatted(condition.sql()), AuditStore::entry, parameters.toArray());
    }

    /** Returns the entries after a sequence number whose details contain one of the texts. */
    List<AuditEntry> naming(List<String> texts, long after, int limit) {
        return query(NAMING, AuditStore::entry, after, texts.toArray(String[]::new), limit);
    }

    List<AuditMark> marks(String subject, String act) {
        return query(
                MARKS,
                row -> new AuditMark(
                        row.getLong(1),
                        row.getObject(2, OffsetDateTime.class).toInstant(),
                        new Actor(row.getString(3)),
                        AuditMark.comment(row.getString(4))),
                subject,
                act);
    }

    private AuditChain head(String sql) {
        return query(sql, row -> new AuditChain(row.getLong(1), new Digest(row.getString(2))))
                .get(0);
    }

    private static AuditEntry entry(ResultSet row) throws SQLException {
        AuditAct act = new AuditAct(
                row.getObject(2, OffsetDateTime.class).toInstant(),
                new Actor(row.getString(3)),
                row.getString(4),
                row.getString(5),
                row.getString(6));
        return new AuditEntry(row.getLong(1), act, new Digest(row.getString(7)), new Digest(row.getString(8)));
    }

    private interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private <T> List<T> query(String sql, RowReader<T> reader, Object... parameters) {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = Parameters.prepare(connection, sql, parameters);
                ResultSet rows = statement.executeQuery()) {
            List<T> found = new ArrayList<>();
            while (rows.next()) {
                found.add(reader.read(rows));
            }
            return found;
        } catch (SQLException e) {
            throw new IllegalStateException("The audit log cannot be read", e);
        }
    }

    private void execute(String sql, Object... parameters) {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = Parameters.prepare(connection, sql, parameters)) {
            int rows = statement.executeUpdate();
            if (rows != 1) {
                throw new IllegalStateException("The audit log's head has moved although it was locked");
            }
        } catch (SQLException e) {
            throw new IllegalStateException("The audit log cannot be written", e);
        }
    }
}
