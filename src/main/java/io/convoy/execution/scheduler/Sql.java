package io.convoy.execution.scheduler;

import io.convoy.base.RunId;
import io.convoy.database.PreparedStatements;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;

/** Executes single SQL statements, in the caller's transaction if there is one. */
record Sql(DataSource database) {

    /** Converts the current row of a result. */
    interface RowMapper<T> {
        T map(ResultSet row) throws SQLException;
    }

    <T> List<T> query(String sql, RowMapper<T> mapper, Object... parameters) {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = PreparedStatements.prepare(connection, sql, parameters);
                ResultSet rows = statement.executeQuery()) {
            List<T> result = new ArrayList<>();
            while (rows.next()) {
                result.add(mapper.map(rows));
            }
            return result;
        } catch (SQLException e) {
            throw new IllegalStateException("The schedule of runs cannot be read", e);
        }
    }

    /** Returns whether the query has a row whose first column is true. */
    boolean isTrue(String sql, Object... parameters) {
        return query(sql, row -> row.getBoolean(1), parameters).contains(true);
    }

    List<RunId> queryRunIds(String sql) {
        return query(sql, row -> new RunId(UUID.fromString(row.getString(1))));
    }

    void execute(String sql, Object... parameters) {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = PreparedStatements.prepare(connection, sql, parameters)) {
            statement.execute();
        } catch (SQLException e) {
            throw new IllegalStateException("The schedule of runs cannot be written", e);
        }
    }
}
