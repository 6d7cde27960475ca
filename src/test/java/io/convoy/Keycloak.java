package io.convoy;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import io.convoy.common.process.ShortLivedJvm;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.PathLocks;
import io.convoy.lab.software.LabHome;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.resolution.ArtifactRequest;
import org.eclipse.aether.resolution.ArtifactResolutionException;

/**
 * A real Keycloak server on a free loopback port. The first use downloads and builds it into the lab's cache, together
 * with an empty database. Each server gets its own copy of that database, so several can run at the same time.
 */
public final class Keycloak implements AutoCloseable {
    private static final String VERSION = "26.7.3";
    private static final String DATABASE_FILE = "keycloak.mv.db";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(6);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path home;
    private final Path directory;
    private final int port;
    private final Thread shutdownHook = new Thread(this::stop);
    private volatile Process process;

    private Keycloak(Path home, Path directory) throws IOException {
        this.home = home;
        this.directory = directory.toAbsolutePath();
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            this.port = socket.getLocalPort();
        }
        this.process = launchServer();
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    /**
     * Starts a server and waits until it has the realm.
     *
     * @param directory a directory for the server's database and for {@code keycloak.log}
     * @param realmJson a realm in the format of Keycloak's export
     */
    public static Keycloak start(Path directory, String realmJson) throws IOException {
        Path home = LabHome.standard().cache().resolve("keycloak-" + VERSION);
        PathLocks.withLock(home, () -> installIfAbsent(home));
        Files.createDirectories(directory);
        Files.copy(home.resolve(DATABASE_FILE), directory.resolve(DATABASE_FILE), StandardCopyOption.REPLACE_EXISTING);
        Keycloak keycloak = new Keycloak(home, directory);
        try {
            keycloak.awaitReady();
            keycloak.administer("POST", "", realmJson);
            return keycloak;
        } catch (RuntimeException e) {
            keycloak.close();
            throw e;
        }
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    public String issuer(String realm) {
        return url() + "/realms/" + realm;
    }

    public String tokenEndpoint(String realm) {
        return issuer(realm) + "/protocol/openid-connect/token";
    }

    public String jwksEndpoint(String realm) {
        return issuer(realm) + "/protocol/openid-connect/certs";
    }

    /** Posts the form to the realm's token endpoint and returns the access token. */
    public String requestAccessToken(String realm, Map<String, String> form) {
        String body = form.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&"));
        return send(HttpRequest.newBuilder(URI.create(tokenEndpoint(realm)))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(body)))
                .path("access_token")
                .asText();
    }

    /** Calls the administration API at a path below {@code /admin/realms}. An empty string sends no body. */
    public JsonNode administer(String method, String path, String json) {
        String token = requestAccessToken(
                "master",
                Map.of("grant_type", "password", "client_id", "admin-cli", "username", "admin", "password", "admin"));
        return send(HttpRequest.newBuilder(URI.create(url() + "/admin/realms" + path))
                .header("Authorization", "Bearer " + token)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json)));
    }

    /** Stops the server and keeps its database for {@link #restart}. */
    public void stop() {
        process.destroy();
        process.onExit().completeOnTimeout(process, 1, TimeUnit.MINUTES).join().destroyForcibly();
    }

    /** Starts a stopped server again on the same port. */
    public void restart() throws IOException {
        process = launchServer();
        awaitReady();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        Runtime.getRuntime().removeShutdownHook(shutdownHook);
    }

    private Process launchServer() throws IOException {
        return launch(
                home,
                directory,
                "start",
                "--optimized",
                "--cache=local",
                "--hostname-strict=false",
                "--http-enabled=true",
                "--http-host=127.0.0.1",
                "--http-port=" + port,
                "--db-url=jdbc:h2:file:" + directory.resolve("keycloak")
                        + ";NON_KEYWORDS=VALUE;DB_CLOSE_ON_EXIT=FALSE;DB_CLOSE_DELAY=0",
                "--bootstrap-admin-username=admin",
                "--bootstrap-admin-password=admin");
    }

    private void awaitReady() {
        HttpRequest request = HttpRequest.newBuilder(URI.create(issuer("master")))
                .timeout(Duration.ofMinutes(1))
                .build();
        await().atMost(START_TIMEOUT)
                .pollInterval(Duration.ofMillis(250))
                .failFast("Keycloak has exited: see " + directory.resolve("keycloak.log"), () -> !process.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> HTTP.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode()
                        == 200);
    }

    private static JsonNode send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response =
                    HTTP.send(request.timeout(START_TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() >= 300) {
                throw new IllegalStateException(
                        response.uri() + " answered " + response.statusCode() + ": " + response.body());
            }
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Starts Java as {@code bin/kc.sh} does. The script would leave its JVM running when it is killed. */
    private static Process launch(Path home, Path directory, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms256m",
                "-Xmx512m",
                "-XX:MetaspaceSize=256m",
                "--add-opens=java.base/java.util=ALL-UNNAMED",
                "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
                "--add-opens=java.base/java.security=ALL-UNNAMED",
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "-Djava.net.preferIPv4Stack=true",
                "-Djava.util.concurrent.ForkJoinPool.common.threadFactory=io.quarkus.bootstrap.forkjoin.QuarkusForkJoinWorkerThreadFactory",
                "-Djava.util.logging.manager=org.jboss.logmanager.LogManager",
                "-Dpicocli.disable.closures=true",
                "-Dquarkus-log-max-startup-records=10000",
                "-Dkc.home.dir=" + home,
                "-Djboss.server.config.dir=" + home.resolve("conf"),
                "-cp",
                home.resolve("lib/quarkus-run.jar").toString(),
                "io.quarkus.bootstrap.runner.QuarkusEntryPoint"));
        command.addAll(1, ShortLivedJvm.OPTIONS);
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("keycloak.log").toFile()))
                .start();
    }

    /** The empty database is moved into place last, so it marks a complete installation. */
    private static void installIfAbsent(Path home) {
        if (Files.exists(home.resolve(DATABASE_FILE))) {
            return;
        }
        try {
            LabFiles.deleteTree(home);
            unpack(download(), home);
            Path firstStart = Files.createDirectories(home.resolve("first-start"));
            if (launch(home, firstStart, "build", "--db=dev-file")
                            .onExit()
                            .join()
                            .exitValue()
                    != 0) {
                throw new IllegalStateException(
                        "Keycloak could not be built: see " + firstStart.resolve("keycloak.log"));
            }
            try (Keycloak keycloak = new Keycloak(home, firstStart)) {
                keycloak.awaitReady();
                keycloak.stop();
            }
            Files.move(firstStart.resolve(DATABASE_FILE), home.resolve(DATABASE_FILE));
        } catch (IOException e) {
            throw new UncheckedIOException("Keycloak could not be installed in " + home, e);
        }
    }

    static Path download() throws IOException {
        try (Context maven = Runtimes.INSTANCE
                .getRuntime()
                .create(ContextOverrides.create().withUserSettings(true).build())) {
            ArtifactRequest request = new ArtifactRequest(
                    new DefaultArtifact("org.keycloak:keycloak-quarkus-dist:zip:" + VERSION),
                    maven.remoteRepositories(),
                    null);
            return maven.repositorySystem()
                    .resolveArtifact(maven.repositorySystemSession(), request)
                    .getArtifact()
                    .getFile()
                    .toPath();
        } catch (ArtifactResolutionException e) {
            throw new IOException("Maven could not resolve Keycloak " + VERSION, e);
        }
    }

    /** Unpacks the archive without its top-level directory. */
    private static void unpack(Path archive, Path home) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(Files.newInputStream(archive)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = home.resolve(entry.getName().replaceFirst("^[^/]*/", ""))
                        .normalize();
                if (!entry.isDirectory() && file.startsWith(home)) {
                    Files.createDirectories(file.resolveSibling(""));
                    Files.copy(zip, file);
                }
            }
        }
    }
}
