package io.convoy.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts with the home directory of an earlier version, which trusted every local user and whose server was killed. */
class OwnPostgresIT {

    @TempDir
    private static Path directory;

    private static ConvoyHome home;
    private static BundledPostgres postgres;

    @BeforeAll
    static void takeOverAnEarlierHome() throws Exception {
        home = new ConvoyHome(directory.resolve("home")).ensureExists();
        EmbeddedPostgres earlier = EmbeddedPostgres.builder()
                .setDataDirectory(home.databaseDirectory())
                .setOverrideWorkingDirectory(home.postgresBinariesDirectory().toFile())
                .setCleanDataDirectory(false)
                .setRegisterShutdownHook(false)
                .start();
        try (Connection everybody = DriverManager.getConnection(earlier.getJdbcUrl("postgres", "postgres"));
                Statement statement = everybody.createStatement()) {
            statement.execute("create table run (id bigint generated always as identity, state text not null)");
            statement.execute("create sequence lonely");
            statement.execute("create function one() returns int language sql as 'select 1'");
            statement.execute("insert into run (state) values ('RUNNING')");
        }
        // Convoy is killed, and its PostgreSQL keeps running.
        postgres = startInAnotherProcess();
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Test
    void connectionsRequireThePassword() {
        for (String user : new String[] {"postgres", "convoy"}) {
            assertThatThrownBy(() -> DriverManager.getConnection(postgres.jdbcUrl(), user, "postgres"))
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("password authentication failed");
        }
        assertThatThrownBy(() -> DriverManager.getConnection(postgres.jdbcUrl() + "?user=postgres", new Properties()))
                .isInstanceOf(SQLException.class);
    }

    @Test
    void theConvoyRoleCannotAccessFilesOrRunPrograms() throws SQLException {
        try (Connection convoy = connect(postgres);
                Statement statement = convoy.createStatement()) {
            assertThatThrownBy(() -> statement.execute("copy (select 1) to program 'true'"))
                    .hasMessageContaining("permission denied");
            assertThatThrownBy(() -> statement.execute("select pg_read_file('/etc/hostname')"))
                    .hasMessageContaining("permission denied");
        }
    }

    @Test
    void dataOfAnEarlierVersionIsTransferredToTheConvoyRole() throws SQLException {
        try (Connection convoy = connect(postgres);
                Statement statement = convoy.createStatement()) {
            assertThat(text(statement, "select string_agg(state, ',') from run where id = 1"))
                    .isEqualTo("RUNNING");
            statement.execute("alter table run add column epoch bigint");
            statement.execute("alter sequence lonely restart");
            statement.execute("create or replace function one() returns int language sql as 'select 2'");
            statement.execute("create table later ()");
        }
    }

    @Test
    void noFileIsReadableByOtherUsers() throws Exception {
        assertThat(modeOf(home.directory())).isEqualTo("rwx------");
        assertThat(modeOf(home.databaseDirectory())).isEqualTo("rwx------");
        assertThat(modeOf(home.postgresBinariesDirectory())).isEqualTo("rwx------");
        assertThat(modeOf(home.postgresPasswordFile())).isEqualTo("rw-------");
        int port = PostgresControl.ofRunning(home.databaseDirectory()).port();
        assertThat(Path.of("/tmp/.s.PGSQL." + port)).doesNotExist();
    }

    @Test
    void anotherLocalUserCannotAccessTheDatabase() throws Exception {
        Optional<OtherUser> otherUser = OtherUser.findOnThisMachine();
        assumeTrue(otherUser.isPresent(), "Run the tests as a user who may become 'nobody' (root, or one with sudo)");
        OtherUser eve = otherUser.orElseThrow();
        // Only the home itself keeps them out.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        String password = Files.readString(home.postgresPasswordFile()).strip().replaceFirst(".*:", "");

        assertThat(eve.runScript("ls -d " + directory).exitCode()).isZero();
        for (String attack : new String[] {
            "ls " + home.directory(),
            "cat " + home.postgresPasswordFile(),
            "cat " + home.databaseDirectory().resolve("postgresql.conf"),
            "touch " + home.directory().resolve("x"),
            "rm -rf " + home.postgresBinariesDirectory()
        }) {
            assertThat(eve.runScript(attack).exitCode()).as(attack).isNotZero();
        }
        assertThat(eve.runScript("cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ | tr '\\0' '\\n'")
                        .output())
                .contains("postgres")
                .doesNotContain(password, postgres.convoyLogin().password());
    }

    @Test
    void aPowerCutLosesNothingAndInvalidatesTheOldPasswords() throws Exception {
        BundledPostgres before = postgres;
        before.close();
        PostgresLogin administrator = PostgresLogin.withNewPassword(PostgresLogin.SUPERUSER);
        new PostgresLauncher(home, administrator, portOf(before)).start();
        try (Connection connection =
                        DriverManager.getConnection(before.jdbcUrl(), administrator.user(), administrator.password());
                Statement statement = connection.createStatement()) {
            statement.execute("create table kept as select 'yes' as word");
        }
        PostgresControl.ofRunning(home.databaseDirectory()).kill();

        postgres = startInAnotherProcess();

        try (Connection convoy = connect(postgres);
                Statement statement = convoy.createStatement()) {
            assertThat(text(statement, "select word from kept")).isEqualTo("yes");
        }
        assertThat(postgres.convoyLogin()).isNotEqualTo(before.convoyLogin());
    }

    @Test
    void aCrashedPostgresRestartsAtTheSameAddress() throws Exception {
        PostgresControl.ofRunning(home.databaseDirectory()).kill();

        await().atMost(Duration.ofMinutes(2)).ignoreExceptions().untilAsserted(() -> connect(postgres)
                .close());
    }

    /** The library's lock ends only with its process, and the test process keeps running. */
    private static BundledPostgres startInAnotherProcess() throws IOException {
        Files.delete(home.databaseDirectory().resolve("epg-lock"));
        return BundledPostgres.start(home);
    }

    private static int portOf(BundledPostgres postgres) {
        return URI.create(postgres.jdbcUrl().substring("jdbc:".length())).getPort();
    }

    private static Connection connect(BundledPostgres postgres) throws SQLException {
        return DriverManager.getConnection(
                postgres.jdbcUrl(),
                postgres.convoyLogin().user(),
                postgres.convoyLogin().password());
    }

    private static String text(Statement statement, String sql) throws SQLException {
        try (ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }

    private static String modeOf(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
