package io.convoy.cli.server;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Starts PostgreSQL in a Convoy home directory. Every restart uses the same port and superuser credentials. */
record PostgresLauncher(ConvoyHome home, PostgresLogin adminLogin, int port) {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    /** Starts PostgreSQL, after stopping any instance that a killed Convoy process left running. */
    EmbeddedPostgres start() throws IOException {
        PostgresProcesses.stopIfRunning(home.databaseDirectory());
        PostgresBinaries binaries = PostgresBinaries.prepareDirectory(home.postgresBinariesDirectory());
        PostgresPasswordEnforcer passwordEnforcer = new PostgresPasswordEnforcer(binaries, adminLogin);
        // Without this property the library creates a directory in /tmp, regardless of the override below.
        System.setProperty(
                "ot.epg.working-dir", home.postgresBinariesDirectory().toString());
        return EmbeddedPostgres.builder()
                .setPgBinaryResolver(binaries)
                .setDataDirectory(home.databaseDirectory())
                .setDataDirectoryCustomizer(dataDirectory -> passwordEnforcer.enforcePassword(dataDirectory.toPath()))
                .setConnectConfig("password", adminLogin.password())
                .setOverrideWorkingDirectory(home.postgresBinariesDirectory().toFile())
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
                .setPGStartupWait(START_TIMEOUT)
                .setPort(port)
                .start();
    }

    Optional<ProcessHandle> findRunningProcess() throws IOException {
        return PostgresProcesses.findPostmaster(home.databaseDirectory());
    }

    String jdbcUrl() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }
}
