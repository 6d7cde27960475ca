package io.convoy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.demo.ConvoyJvm;
import io.convoy.reporting.export.destination.DirectoryDestination;
import io.convoy.reporting.export.format.StoredCopy;
import java.io.IOException;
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
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The packaged current build on the database and the home directory of a release's fixture. */
final class UpgradedServer implements AutoCloseable {
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path directory;
    private final FixtureDatabase database;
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
        database = new FixtureDatabase(release, "served");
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

    void start() throws IOException {
        ProcessBuilder command = ConvoyJvm.createCommand(ConvoyJvm.findJar(), "-Xms256m")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("convoy.log").toFile());
        command.command().add("up");
        command.environment()
                .putAll(Map.of(
                        "QUARKUS_DATASOURCE_JDBC_URL", database.url(),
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

    FixtureDatabase database() {
        return database;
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
