package io.convoy.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * A connection to the embedded PostgreSQL in a server's data directory ({@code CONVOY_HOME}), for commands such as
 * {@code backup} that do not run the server.
 */
public final class HomeDatabase implements AutoCloseable {

    /** The zero-based index of the line of {@code postmaster.pid} that holds PostgreSQL's port. */
    private static final int PORT_LINE = 3;

    private final Connection connection;
    private final Optional<BundledPostgres> startedPostgres;

    private HomeDatabase(Connection connection, Optional<BundledPostgres> startedPostgres) {
        this.connection = connection;
        this.startedPostgres = startedPostgres;
    }

    public static boolean exists(ConvoyHome home) {
        return Files.exists(home.databaseDirectory().resolve("PG_VERSION"));
    }

    /**
     * Returns whether the embedded PostgreSQL of this data directory is running. It may be running without a Convoy
     * server, because it outlives a server that was killed.
     */
    public static boolean isRunning(ConvoyHome home) throws IOException {
        return PostgresProcesses.findPostmaster(home.databaseDirectory()).isPresent();
    }

    /**
     * Returns whether the embedded database is protected by passwords. A database of Convoy's first release is not.
     * {@link #start} would set passwords on it, after which that release could no longer open it.
     */
    public static boolean hasPasswords(ConvoyHome home) {
        return Files.exists(home.postgresPasswordFile());
    }

    /** Connects to the running PostgreSQL as its administrator, the only role whose password is stored. */
    public static HomeDatabase connect(ConvoyHome home) throws IOException, SQLException {
        List<String> pidFile = Files.readAllLines(home.databaseDirectory().resolve("postmaster.pid"));
        if (pidFile.size() <= PORT_LINE) {
            throw new IllegalStateException("PostgreSQL in " + home.directory() + " is still starting: try again");
        }
        String password = hasPasswords(home)
                ? Files.readString(home.postgresPasswordFile()).strip().replaceFirst(".*:", "")
                : "";
        String url = "jdbc:postgresql://127.0.0.1:" + pidFile.get(PORT_LINE).strip() + "/postgres";
        return new HomeDatabase(DriverManager.getConnection(url, PostgresLogin.SUPERUSER, password), Optional.empty());
    }

    /**
     * Starts the embedded PostgreSQL, creating the database if there is none, and connects as Convoy's own role.
     * Closing the result stops PostgreSQL. The caller must hold the {@link HomeLock}.
     */
    public static HomeDatabase start(ConvoyHome home) throws SQLException {
        BundledPostgres postgres = BundledPostgres.start(home);
        try {
            PostgresLogin login = postgres.convoyLogin();
            return new HomeDatabase(
                    DriverManager.getConnection(postgres.jdbcUrl(), login.user(), login.password()),
                    Optional.of(postgres));
        } catch (SQLException e) {
            postgres.close();
            throw e;
        }
    }

    public Connection connection() {
        return connection;
    }

    @Override
    public void close() throws SQLException {
        try {
            connection.close();
        } finally {
            startedPostgres.ifPresent(BundledPostgres::close);
        }
    }
}
