package io.convoy.cli.demo;

import static org.awaitility.Awaitility.await;

import io.convoy.cli.client.TestCommand;
import io.convoy.cli.server.PostgresControl;
import io.convoy.cli.server.PostgresLogin;
import io.convoy.cli.server.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * A synchronous hot standby of a {@link TestPostgres}: the primary acknowledges a commit only when the standby has it
 * on disk.
 *
 * <p>The standby starts as a copy of the primary's files, because the embedded distribution has no {@code
 * pg_basebackup}.
 */
public final class TestStandby implements AutoCloseable {

    private static final String CONFIGURATION = """
            port = %d
            listen_addresses = '127.0.0.1'
            unix_socket_directories = ''
            wal_retrieve_retry_interval = '100ms'
            primary_conninfo = 'host=127.0.0.1 port=%d user=postgres password=%s'
            """;

    private final int port = DemoDirectory.findFreePort();
    private final TestPostgres primaryServer;
    private final PostgresControl primaryControl;
    private final PostgresControl control;

    public TestStandby(TestPostgres primary, Path directory) throws IOException, SQLException {
        this.primaryServer = primary;
        this.primaryControl = primary.control();
        this.control = this.primaryControl.withDataDirectory(directory);
        int primaryPort = this.primaryControl.port();
        this.primaryControl.runPgCtl("-m", "fast", "stop");
        Files.writeString(
                this.primaryControl.dataDirectory().resolve("pg_hba.conf"),
                "host replication postgres 127.0.0.1/32 scram-sha-256\n",
                StandardOpenOption.APPEND);
        // PostgreSQL requires that only their owner can access its files, and cp -a preserves their modes.
        TestCommand.run(List.of("cp", "-a", this.primaryControl.dataDirectory().toString(), directory.toString()));
        Files.createFile(directory.resolve("standby.signal"));
        Files.writeString(
                directory.resolve("postgresql.auto.conf"),
                CONFIGURATION.formatted(
                        port, primaryPort, primary.administrator().password()),
                StandardOpenOption.APPEND);
        primary.restart();
        control.runPgCtl("start");
        makeSynchronous(primary);
    }

    private static void makeSynchronous(TestPostgres primary) throws SQLException {
        try (Connection connection = primary.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("alter system set synchronous_standby_names = '*'");
            statement.execute("select pg_reload_conf()");
            await("a synchronous standby")
                    .atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofMillis(20))
                    .until(() -> isSynchronous(statement));
        }
    }

    private static boolean isSynchronous(Statement statement) throws SQLException {
        try (ResultSet standbys = statement.executeQuery(
                "select 1 from pg_stat_replication where state = 'streaming' and sync_state = 'sync'")) {
            return standbys.next();
        }
    }

    /** Returns the environment variables with which Convoy connects to whichever server is the primary. */
    public Map<String, String> failoverEnvironment() throws IOException {
        return primaryServer.environment("jdbc:postgresql://127.0.0.1:" + primaryControl.port() + ",127.0.0.1:" + port
                + "/postgres?targetServerType=primary");
    }

    /** Promotes the standby to primary. */
    public void promote() throws IOException {
        control.runPgCtl("promote");
    }

    /** Restarts the server, whether it is running or has crashed. */
    public void restart() throws IOException {
        control.runPgCtl("-m", "immediate", "restart");
    }

    public Connection connect() throws SQLException {
        PostgresLogin administrator = primaryServer.administrator();
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres", administrator.user(), administrator.password());
    }

    public PostgresControl control() {
        return control;
    }

    @Override
    public void close() throws IOException {
        if (control.isRunning()) {
            control.runPgCtl("-m", "immediate", "stop");
        }
    }
}
