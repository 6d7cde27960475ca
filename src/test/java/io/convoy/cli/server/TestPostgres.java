package io.convoy.cli.server;

import io.convoy.cli.demo.DemoDirectory;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

/**
 * A PostgreSQL server that runs separately from every Convoy instance, with the durability of the bundled one. Nothing
 * restarts it automatically after it is killed.
 */
public final class TestPostgres implements AutoCloseable {

    private final PostgresLogin administrator = PostgresLogin.withNewPassword(PostgresLogin.SUPERUSER);
    private final PostgresLauncher launcher;
    private final EmbeddedPostgres postgres;
    private final PostgresLogin convoyLogin;
    private final PostgresControl control;

    public TestPostgres(DemoDirectory demoDirectory) throws IOException, SQLException {
        demoDirectory.deleteServerData();
        UnpackedPostgres.copyInto(demoDirectory.home());
        this.launcher = new PostgresLauncher(
                demoDirectory.home().ensureExists(), administrator, BundledPostgres.findFreePort());
        this.postgres = launcher.start();
        this.control = PostgresControl.ofRunning(demoDirectory.home().databaseDirectory());
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            this.convoyLogin = ConvoyDatabaseRole.createOrUpdate(connection);
            // Tests create tables as the administrator, and triggers in Convoy's sessions must read them.
            statement.execute("alter default privileges grant all on tables to " + ConvoyDatabaseRole.NAME);
        }
    }

    /** Returns the environment variables with which Convoy connects to this server. */
    public Map<String, String> environment() {
        return environment(launcher.jdbcUrl());
    }

    public Map<String, String> environment(String jdbcUrl) {
        return Map.of(
                "QUARKUS_DATASOURCE_JDBC_URL",
                jdbcUrl,
                "QUARKUS_DATASOURCE_USERNAME",
                convoyLogin.user(),
                "QUARKUS_DATASOURCE_PASSWORD",
                convoyLogin.password());
    }

    /** Returns a JDBC URL with the administrator's credentials, for programs that accept only a URL. */
    public String urlWithLogin() {
        return launcher.jdbcUrl() + "?user=" + administrator().user() + "&password="
                + administrator().password();
    }

    public PostgresLogin administrator() {
        return administrator;
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(urlWithLogin());
    }

    public PostgresControl control() {
        return control;
    }

    /** Kills the server without a chance to shut down. */
    public void kill() throws IOException {
        control.kill();
    }

    public ProcessHandle process() throws IOException {
        return control.process();
    }

    /**
     * Restarts the server with crash recovery, on the same port. {@code pg_ctl} finds the earlier options in the data
     * directory.
     */
    public void restart() throws IOException {
        control.runPgCtl("restart");
    }

    @Override
    public void close() throws IOException {
        if (control.isRunning()) {
            postgres.close();
        }
    }
}
