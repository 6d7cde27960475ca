package io.convoy.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.convoy.cli.demo.TestInstance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts the server behind a real PgBouncer. */
@Tag("nightly")
@Timeout(900)
class PgBouncerIT {

    private static final String SETTINGS = """
            [databases]
            session = host=127.0.0.1 port=%1$d dbname=pooled pool_mode=session pool_size=30
            transaction = host=127.0.0.1 port=%1$d dbname=pooled pool_mode=transaction
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %2$d
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = users.txt
            """;

    private final Map<String, String> database = new PostgresForTests().start();
    private final String directUrl = database.getOrDefault("quarkus.datasource.jdbc.url", "");
    private final String password = database.getOrDefault("quarkus.datasource.password", "");
    private int port;

    @TempDir
    Path directory;

    @Test
    void sessionModeWorksAndTransactionModeIsNamedAsTheCause() throws Exception {
        try (Connection connection = DriverManager.getConnection(directUrl);
                Statement statement = connection.createStatement()) {
            statement.execute("create database pooled");
        }
        Process pooler = startPooler();
        try {
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .failFast(() -> !pooler.isAlive())
                    .untilAsserted(() -> DriverManager.getConnection(urlOf("session"), "convoy", password)
                            .close());

            assertThat(readLogOfStart("transaction")).contains("pool_mode=session");
            try (TestInstance server = startServer("session")) {
                assertThat(server.client().isReady()).isTrue();
                assertThat(server.readLog()).doesNotContain("ERROR", "pool_mode");
            }
        } finally {
            pooler.destroyForcibly().onExit().join();
        }
    }

    /** Whether the start fails depends on which session each prepared statement meets. */
    private String readLogOfStart(String mode) throws IOException {
        try (TestInstance server = startServer(mode)) {
            return server.readLog();
        } catch (RuntimeException e) {
            return Files.readString(Path.of(String.valueOf(e.getMessage()).replaceFirst(".*see its log ", "")));
        }
    }

    private Process startPooler() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        Path files = Files.createDirectory(directory.resolve("pooler"));
        Files.writeString(files.resolve("users.txt"), "\"convoy\" \"" + password + "\"\n");
        // PgBouncer does not run as root.
        Files.writeString(
                files.resolve("pgbouncer.ini"),
                SETTINGS.formatted(URI.create(directUrl.replace("jdbc:", "")).getPort(), port)
                        + ("root".equals(System.getProperty("user.name")) ? "user = nobody\n" : ""));
        return new ProcessBuilder("/usr/sbin/pgbouncer", "pgbouncer.ini")
                .directory(files.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "pgbouncer.log").toFile())
                .start();
    }

    private TestInstance startServer(String mode) {
        return new TestInstance(
                directory.resolve(mode),
                Map.of(
                        "QUARKUS_DATASOURCE_JDBC_URL",
                        urlOf(mode),
                        "QUARKUS_DATASOURCE_USERNAME",
                        "convoy",
                        "QUARKUS_DATASOURCE_PASSWORD",
                        password));
    }

    private String urlOf(String mode) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + mode;
    }
}
