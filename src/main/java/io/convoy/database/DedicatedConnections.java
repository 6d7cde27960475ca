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
public final class DedicatedConnections {

    private static final Logger LOG = Logger.getLogger(DedicatedConnections.class);

    /**
     * A database that does not respond within this time counts as unreachable, even if the TCP connection is still
     * open.
     */
    private static final Duration NETWORK_TIMEOUT = Duration.ofSeconds(5);

    private DedicatedConnections() {}

    public static Connection open(DataSource dataSource) throws SQLException {
        Connection connection = dataSource.getConnection();
        connection.setNetworkTimeout(Runnable::run, (int) NETWORK_TIMEOUT.toMillis());
        return connection;
    }

    public static void discard(Connection connection) {
        try (connection) {
            connection.abort(Runnable::run);
        } catch (SQLException e) {
            LOG.debugf("A connection could not be closed: %s", e.getMessage());
        }
    }
}
