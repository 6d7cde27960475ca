package io.convoy.cli.server;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Restarts PostgreSQL whenever it dies, until the supervisor is closed. The port stays the same, so clients can
 * reconnect.
 */
final class PostgresSupervisor {

    private static final Logger LOG = Logger.getLogger(PostgresSupervisor.class);

    private static final int SECONDS_BETWEEN_STARTS = 2;

    private final PostgresLaunch launch;
    private EmbeddedPostgres postgres;
    private boolean closed;

    private PostgresSupervisor(PostgresLaunch launch, EmbeddedPostgres postgres) {
        this.launch = launch;
        this.postgres = postgres;
    }

    static PostgresSupervisor start(PostgresLaunch launch) throws IOException {
        PostgresSupervisor supervisor = new PostgresSupervisor(launch, launch.start());
        Thread watch = new Thread(supervisor::watch, "postgresql-supervisor");
        watch.setDaemon(true);
        watch.start();
        return supervisor;
    }

    private void watch() {
        try {
            do {
                Optional<ProcessHandle> running = launch.running();
                if (running.isPresent()) {
                    running.get().onExit().join();
                }
            } while (startAgain());
        } catch (IOException e) {
            LOG.error("Convoy no longer restarts PostgreSQL if it fails", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Restarts PostgreSQL, retrying until it starts. Returns false if the supervisor was closed instead. */
    private synchronized boolean startAgain() throws InterruptedException {
        while (!closed) {
            LOG.warn("PostgreSQL stopped unexpectedly; Convoy starts it again");
            try {
                // The process is gone, but the library still holds its lock on the data directory.
                postgres.close();
                postgres = launch.start();
                LOG.info("PostgreSQL is running again");
                return true;
            } catch (IOException | RuntimeException e) {
                LOG.errorf("PostgreSQL does not start, next try in %d s: %s", SECONDS_BETWEEN_STARTS, e.getMessage());
                wait(SECONDS_BETWEEN_STARTS * 1000L);
            }
        }
        return false;
    }

    String jdbcUrl() {
        return launch.jdbcUrl();
    }

    synchronized void close() throws IOException {
        closed = true;
        notifyAll();
        postgres.close();
    }
}
