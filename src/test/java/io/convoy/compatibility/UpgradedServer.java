package io.convoy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.PostgresForTests;
import io.convoy.cli.demo.ConvoyJvm;
import io.convoy.reporting.export.destination.DirectoryDestination;
import io.convoy.reporting.export.format.StoredCopy;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.PGConnection;

/** The packaged current build on the database and the home directory of a release's fixture. */
final class UpgradedServer implements AutoCloseable {
    private static final Pattern COPY =
            Pattern.compile("^(COPY [^\\n]* FROM stdin);\\n(.*?)^\\\\\\.\\n", Pattern.MULTILINE | Pattern.DOTALL);

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path directory;
    private final String databaseUrl;
    private final int port;
    private Optional<Process> process = Optional.empty();

    /** Restores the fixture. */
    UpgradedServer(Release release) throws IOException, SQLException {
        Path parent = Files.createDirectories(Path.of(System.getProperty("it.directory", "target")));
        directory = Files.createTempDirectory(parent.toAbsolutePath(), "upgrade-" + release.name() + "-");
        Path home = Files.createDirectory(directory.resolve("home"), ownerOnly("rwx------"));
        // The first release kept only its database in the home directory.
        try (Stream<Path> files =
                Files.exists(release.file("home")) ? Files.list(release.file("home")) : Stream.empty()) {
            for (Path file : files.toList()) {
                Path copy = Files.createFile(home.resolve(file.getFileName()), ownerOnly("rw-------"));
                Files.write(copy, Files.readAllBytes(file));
            }
        }
        copyExports(release.file("exports"), Files.createDirectory(directory.resolve("exports")));
        databaseUrl = createDatabase("release_" + release.name().replaceAll("\\W", "_"));
        restore(release.read("database.sql"));
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
    }

    private static void copyExports(Path recorded, Path store) throws IOException {
        try (Stream<Path> files = Files.exists(recorded) ? Files.walk(recorded) : Stream.empty()) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, store.resolve(recorded.relativize(file)));
            }
        }
    }

    private static FileAttribute<?> ownerOnly(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    private static String createDatabase(String name) throws SQLException {
        String url = Objects.requireNonNull(new PostgresForTests().start().get("quarkus.datasource.jdbc.url"));
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("create database " + name);
        }
        return url.replace("/convoy?", "/" + name + "?");
    }

    private void restore(String dump) throws SQLException, IOException {
        try (Connection connection = DriverManager.getConnection(databaseUrl);
                Statement statement = connection.createStatement()) {
            int position = 0;
            for (Matcher copy = COPY.matcher(dump); copy.find(); position = copy.end()) {
                statement.execute(dump.substring(position, copy.start()));
                connection
                        .unwrap(PGConnection.class)
                        .getCopyAPI()
                        .copyIn(copy.group(1), new StringReader(copy.group(2)));
            }
            statement.execute(dump.substring(position));
            // Unfinished steps become overdue a few minutes after the recording. This makes a new fixture behave like
            // an old one.
            statement.execute(
                    "update public.step_attempt set started_at = started_at - interval '1 year' where result is null");
            // Permits last for minutes. This keeps those open that were open at the recording.
            statement.execute("update public.schema_permit set expires_at = now() + interval '1 day'"
                    + " where returned_at is null and expires_at > (select max(at) from public.audit_entry)");
        }
    }

    void start() throws IOException {
        ProcessBuilder command = ConvoyJvm.createCommand(ConvoyJvm.findJar(), "-Xms256m")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("convoy.log").toFile());
        command.command().add("up");
        command.environment()
                .putAll(Map.of(
                        "QUARKUS_DATASOURCE_JDBC_URL", databaseUrl,
                        "CONVOY_HOME", "home",
                        "CONVOY_PORT", Integer.toString(port),
                        "CONVOY_EXECUTION_ATTEMPTS", "1000",
                        "CONVOY_CASSANDRA_PASSWORD", "fixture",
                        "CONVOY_EXPORT_EVERY", "1s",
                        "CONVOY_EXPORT_STORES_ARCHIVE_TYPE", "directory",
                        "CONVOY_EXPORT_STORES_ARCHIVE_ENDPOINT", "exports",
                        "CONVOY_EXPORT_STORES_ARCHIVE_LOCATIONS", "{tenant}",
                        "FIXTURE_CQL", "operator:laboratory"));
        Process started = command.start();
        process = Optional.of(started);
        await().atMost(Duration.ofMinutes(5))
                .failFast("Convoy has ended; see " + directory, () -> !started.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> send("GET", "/q/health/ready", Map.of(), "").statusCode() == 200);
    }

    HttpResponse<String> send(String method, String path, Map<String, String> headers, String body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Duration.ofMinutes(2))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        headers.forEach(request::header);
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Returns the body of a successful call of the API that needs no body itself. */
    JsonNode call(String method, String path) throws IOException, InterruptedException {
        HttpResponse<String> answer = send(method, "/api/v1" + path, Map.of("Accept", "application/json"), "");
        assertThat(answer.statusCode())
                .as("%s %s: %s", method, path, answer.body())
                .isLessThan(300);
        return Release.parse(answer.body());
    }

    /** Returns each row as an object of texts. */
    List<JsonNode> query(String select) throws SQLException {
        try (Connection connection = DriverManager.getConnection(databaseUrl);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(select)) {
            List<JsonNode> rows = new ArrayList<>();
            while (result.next()) {
                ObjectNode row = Release.JSON.createObjectNode();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.put(result.getMetaData().getColumnLabel(column), result.getString(column));
                }
                rows.add(row);
            }
            return rows;
        }
    }

    List<StoredCopy> readExportedFiles() throws IOException {
        List<StoredCopy> copies = new ArrayList<>();
        new DirectoryDestination(directory.resolve("exports"), "acme").readAll(copies::add);
        return copies;
    }

    String readLog() throws IOException {
        return Files.readString(directory.resolve("convoy.log"));
    }

    @Override
    public void close() {
        process.ifPresent(started -> started.destroyForcibly().onExit().join());
    }
}
