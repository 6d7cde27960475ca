package io.convoy.common.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Executes single SQL statements over JDBC, in the caller's transaction if there is one. It does not flush Hibernate's
 * pending changes.
 *
 * <p>Use it for tables without an entity, and for statements that are executed at every poll of a running migration,
 * where Hibernate would cost several times as much CPU.
 */
public record Sql(DataSource database) {

    /** Converts the current row of a result. */
    public interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    public <T> List<T> query(String sql, RowMapper<T> mapper, @Nullable Object... parameters) {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = PreparedStatements.prepare(connection, sql, parameters);
                ResultSet rows = statement.executeQuery()) {
            List<T> result = new ArrayList<>();
            while (rows.next()) {
                result.add(mapper.map(rows));
            }
            return result;
        } catch (SQLException e) {
            throw new IllegalStateException("Convoy's database cannot be read", e);
        }
    }

    public <T> Optional<T> findFirst(String sql, RowMapper<T> mapper, @Nullable Object... parameters) {
        return query(sql, mapper, parameters).stream().findFirst();
    }

    /** Returns whether the query has a row whose first column is true. */
    public boolean isTrue(String sql, @Nullable Object... parameters) {
        return query(sql, row -> row.getBoolean(1), parameters).contains(true);
    }

    /** Returns the number of rows that the statement changed, or -1 if it is a query. */
    public int execute(String sql, @Nullable Object... parameters) {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = PreparedStatements.prepare(connection, sql, parameters)) {
            statement.execute();
            return statement.getUpdateCount();
        } catch (SQLException e) {
            throw new IllegalStateException("Convoy's database cannot be written", e);
        }
    }

    /** Executes a statement once for each list of parameters, in one batch. */
    public void executeBatch(String sql, List<List<Object>> rows) {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (List<Object> row : rows) {
                for (int index = 0; index < row.size(); index++) {
                    statement.setObject(index + 1, row.get(index));
                }
                statement.addBatch();
            }
            statement.executeBatch();
        } catch (SQLException e) {
            throw new IllegalStateException("Convoy's database cannot be written", e);
        }
    }

    public static Optional<Instant> readInstant(ResultSet row, String column) throws SQLException {
        return Optional.ofNullable(row.getObject(column, OffsetDateTime.class)).map(OffsetDateTime::toInstant);
    }
}
