package io.convoy.cli.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * The PostgreSQL server that Convoy runs when no external database is configured. It stores its data durably under
 * {@code CONVOY_HOME} and listens on loopback only.
 *
 * <p>PostgreSQL survives a {@code kill -9} of Convoy; the next start finds it through {@code postmaster.pid} and
 * replaces it. If PostgreSQL itself dies, it is restarted. Other users of the machine cannot connect, because there is
 * no Unix socket and the passwords change at every start of Convoy.
 */
public final class OwnPostgres implements AutoCloseable {

    private final PostgresSupervisor server;
    private final PostgresLogin administrator;
    private final PostgresLogin convoy;

    private OwnPostgres(PostgresSupervisor server, PostgresLogin administrator, PostgresLogin convoy) {
        this.server = server;
        this.administrator = administrator;
        this.convoy = convoy;
    }

    public static OwnPostgres start(ConvoyHome home) {
        PostgresPlatform.requireSupported();
        try {
            home.made();
            PostgresLogin administrator = PostgresLogin.withNewPassword(PostgresLogin.ADMINISTRATOR);
            keep(administrator, home.postgresPassword());
            PostgresSupervisor server = PostgresSupervisor.start(new PostgresLaunch(home, administrator, freePort()));
            return new OwnPostgres(server, administrator, convoyIn(server, administrator));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "PostgreSQL did not start under " + home.database() + "; see its log above. To use another"
                            + " PostgreSQL, set QUARKUS_DATASOURCE_JDBC_URL",
                    e);
        }
    }

    private static void keep(PostgresLogin administrator, Path file) throws IOException {
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, administrator.passwordLine());
    }

    private static PostgresLogin convoyIn(PostgresSupervisor server, PostgresLogin administrator) throws IOException {
        try (Connection connection =
                DriverManager.getConnection(server.jdbcUrl(), administrator.user(), administrator.password())) {
            return ConvoyRole.prepare(connection);
        } catch (SQLException e) {
            server.close();
            throw new IOException("Convoy's database role could not be created", e);
        }
    }

    public String jdbcUrl() {
        return server.jdbcUrl();
    }

    /** Returns the credentials with which Convoy connects. */
    public PostgresLogin convoy() {
        return convoy;
    }

    PostgresLogin administrator() {
        return administrator;
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException("PostgreSQL did not stop; the next start handles it", e);
        }
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
