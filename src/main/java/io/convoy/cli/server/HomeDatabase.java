package io.convoy.cli.server;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** A connection to the embedded database of a home, for commands that do not run the server. */
public final class HomeDatabase implements AutoCloseable {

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

    /** Returns whether the home's PostgreSQL is running. It outlives a Convoy server that was killed. */
    public static boolean isRunning(ConvoyHome home) throws IOException {
        return PostgresProcesses.findPostmaster(home.databaseDirectory()).isPresent();
    }

    /**
     * Returns whether the home's database is protected by passwords. Convoy's first release had none, and cannot open
     * its database again once {@link #start} has set them.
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
     * Starts PostgreSQL until this is closed, creating the database if there is none, and connects as Convoy's own role. The caller
     * holds the {@link HomeLock}.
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
