package io.convoy.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/**
 * Opens and discards connections that one thread holds for a long time. They are aborted instead of returned to the
 * pool, so their session state does not leak.
 */
public final class OwnConnection {

    private static final Logger LOG = Logger.getLogger(OwnConnection.class);

    /**
     * A database that does not respond within this time counts as unreachable, even if the TCP connection is still
     * open.
     */
    private static final Duration LONGEST_ANSWER = Duration.ofSeconds(5);

    private OwnConnection() {}

    public static Connection of(DataSource database) throws SQLException {
        Connection connection = database.getConnection();
        connection.setNetworkTimeout(Runnable::run, (int) LONGEST_ANSWER.toMillis());
        return connection;
    }

    public static void end(Connection connection) {
        try (connection) {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            LOG.debugf("A connection could not be closed: %s", e.getMessage());
        }
    }
}
