package io.convoy;

import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Starts one real PostgreSQL on a free port for all tests in a JVM, and stops it when the JVM exits.
 *
 * <p>As in production, Convoy connects with a password and a role that is not a superuser.
 */
public final class PostgresForTests implements QuarkusTestResourceLifecycleManager {

    private static final String PASSWORD = UUID.randomUUID().toString();

    private static @Nullable EmbeddedPostgres postgres;

    @Override
    public Map<String, String> start() {
        return Map.of(
                "quarkus.datasource.jdbc.url",
                getOrStart().getJdbcUrl("convoy", "convoy") + "&password=" + PASSWORD,
                "quarkus.datasource.username",
                "convoy",
                "quarkus.datasource.password",
                PASSWORD);
    }

    @Override
    public void stop() {
        // Keep the database running, so that restarts of Quarkus in this JVM reuse it.
    }

    private static synchronized EmbeddedPostgres getOrStart() {
        if (postgres == null) {
            try {
                postgres = launch();
                createRoleAndDatabase(postgres.getJdbcUrl("postgres", "postgres") + "&password=" + PASSWORD);
            } catch (IOException e) {
                throw new UncheckedIOException("PostgreSQL for the tests does not start", e);
            } catch (SQLException e) {
                throw new IllegalStateException("The role and database for the tests cannot be created", e);
            }
        }
        return postgres;
    }

    private static EmbeddedPostgres launch() throws IOException {
        Path passwordFile = Files.createTempFile("convoy", ".password");
        try {
            return EmbeddedPostgres.builder()
                    .setPGStartupWait(Duration.ofSeconds(60))
                    .setServerConfig("unix_socket_directories", "")
                    // The library passes its locale settings to initdb, so they can carry any initdb option.
                    .setLocaleConfig("auth", "scram-sha-256")
                    .setLocaleConfig(
                            "pwfile", Files.writeString(passwordFile, PASSWORD).toString())
                    .setConnectConfig("password", PASSWORD)
                    .start();
        } finally {
            Files.delete(passwordFile);
        }
    }

    private static void createRoleAndDatabase(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("create role convoy login createdb password '" + PASSWORD + "'");
            statement.execute("create database convoy owner convoy");
        }
    }
}
