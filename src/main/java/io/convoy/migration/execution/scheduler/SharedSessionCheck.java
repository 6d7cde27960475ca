package io.convoy.migration.execution.scheduler;

import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/** Warns at the start if a pooler shares database sessions, which the scheduler needs for its notifications and locks. */
@Singleton
public class SharedSessionCheck {

    public static final String REMEDY = "Set pool_mode=session for Convoy's database, or connect directly";

    private static final Logger LOG = Logger.getLogger(SharedSessionCheck.class);

    private final DataSource database;

    SharedSessionCheck(DataSource database) {
        this.database = database;
    }

    void warnIfShared(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent event)
            throws SQLException {
        try (Connection first = database.getConnection();
                Connection second = database.getConnection()) {
            long session = readSession(first);
            // A pooler hands out either the session that was just returned or another one, and each shows in one
            // comparison.
            if (readSession(second) == session || readSession(first) != session) {
                LOG.warn("A pooler such as PgBouncer shares Convoy's database sessions, so notifications are lost and"
                        + " statements can fail. " + REMEDY);
            }
        }
    }

    private static long readSession(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
            row.next();
            return row.getLong(1);
        }
    }
}
