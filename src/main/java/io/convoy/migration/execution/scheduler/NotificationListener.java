package io.convoy.migration.execution.scheduler;

import io.convoy.common.database.DedicatedConnections;
import io.convoy.migration.execution.triggers.InstanceNotifier;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/**
 * Receives the PostgreSQL notifications that {@link InstanceNotifier} sends. There are two kinds: {@code RUN_DUE} wakes
 * the scheduler that polls migration runs, and {@code ADMISSION_DUE} requests a check of which waiting clusters may
 * start (admission).
 *
 * <p>Notifications are lost while it is disconnected, so after each reconnect it acts as if it had received one of
 * every kind.
 */
@Singleton
class NotificationListener {

    private static final Logger LOG = Logger.getLogger(NotificationListener.class);
    private static final int RECEIVE_TIMEOUT_MILLIS = 1_000;
    private static final int RECEIVES_PER_CHECK = 5;

    private final DataSource database;
    private final RunScheduler scheduler;
    private final AdmissionNotifier admission;
    private final StoppableThread thread = new StoppableThread("notification-listener");

    NotificationListener(DataSource database, RunScheduler scheduler, AdmissionNotifier admission) {
        this.database = database;
        this.scheduler = scheduler;
        this.admission = admission;
    }

    /**
     * Starts the listener thread. The late priority makes it run after every startup observer that may still abort the
     * server's start.
     */
    void start(@Observes @Priority(Interceptor.Priority.PLATFORM_AFTER) StartupEvent event) {
        thread.start(this::listenUntilFailure);
    }

    void stop(@Observes ShutdownEvent event) throws InterruptedException {
        thread.stop();
    }

    private void listenUntilFailure() {
        try {
            listen();
        } catch (SQLException e) {
            LOG.debugf("No notifications from other instances until the database is back: %s", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("A notification from another instance could not be handled; Convoy checks everything instead", e);
        }
    }

    private void listen() throws SQLException {
        Connection connection = DedicatedConnections.open(database);
        try (Statement statement = connection.createStatement()) {
            statement.execute("listen " + InstanceNotifier.CHANNEL);
            scheduler.signal();
            admission.requestCheck();
            PGConnection postgres = connection.unwrap(PGConnection.class);
            for (long receives = 1; !thread.isStopping(); receives++) {
                dispatch(postgres.getNotifications(RECEIVE_TIMEOUT_MILLIS));
                // Run a query to detect a connection that has failed silently. Listening alone would never reveal that.
                if (receives % RECEIVES_PER_CHECK == 0) {
                    statement.execute("select 1");
                }
            }
        } finally {
            DedicatedConnections.discard(connection);
        }
    }

    private void dispatch(PGNotification @Nullable [] notifications) {
        if (notifications == null) {
            return;
        }
        for (PGNotification notification : notifications) {
            if (notification.getParameter().equals(InstanceNotifier.RUN_DUE)) {
                scheduler.signal();
            } else if (notification.getParameter().equals(InstanceNotifier.ADMISSION_DUE)) {
                admission.requestCheck();
            }
        }
    }
}
