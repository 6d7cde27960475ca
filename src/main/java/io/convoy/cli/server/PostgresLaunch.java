package io.convoy.cli.server;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Starts PostgreSQL in a Convoy home directory. Every restart uses the same port and superuser credentials. */
record PostgresLaunch(ConvoyHome home, PostgresLogin administrator, int port) {

    private static final Duration LONGEST_START = Duration.ofSeconds(60);

    /** Starts PostgreSQL, after stopping any instance that a killed Convoy process left running. */
    EmbeddedPostgres start() throws IOException {
        PostgresLeftover.endIn(home.database());
        PostgresPrograms programs = PostgresPrograms.in(home.postgresPrograms());
        PostgresGate gate = new PostgresGate(programs, administrator);
        // Without this property the library creates a directory in /tmp, regardless of the override below.
        System.setProperty("ot.epg.working-dir", home.postgresPrograms().toString());
        return EmbeddedPostgres.builder()
                .setPgBinaryResolver(programs)
                .setDataDirectory(home.database())
                .setDataDirectoryCustomizer(data -> gate.close(data.toPath()))
                .setConnectConfig("password", administrator.password())
                .setOverrideWorkingDirectory(home.postgresPrograms().toFile())
                .setCleanDataDirectory(false)
                // The library turns both settings off for tests, but Convoy's records must survive a crash.
                .setServerConfig("fsync", "on")
                .setServerConfig("synchronous_commit", "on")
                .setServerConfig("listen_addresses", "127.0.0.1")
                .setServerConfig("unix_socket_directories", "")
                .setServerConfig("password_encryption", "scram-sha-256")
                .setServerConfig("max_connections", "100")
                // The library's shutdown hook would stop PostgreSQL before Quarkus and Quartz have shut down.
                .setRegisterShutdownHook(false)
                .setPGStartupWait(LONGEST_START)
                .setPort(port)
                .start();
    }

    Optional<ProcessHandle> running() throws IOException {
        return PostgresLeftover.runningIn(home.database());
    }

    String jdbcUrl() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }
}
