package io.convoy.cli;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.LocalServers;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A {@code convoy sandbox} of the unpacked archive. */
final class RunningSandbox implements AutoCloseable {

    private final UnpackedArchive archive;
    private final Process process;
    private final String url;

    /** Starts the sandbox with these further arguments, and waits until it says that it is ready. */
    RunningSandbox(UnpackedArchive archive, Map<String, String> environment, String... arguments) throws IOException {
        this.archive = archive;
        int port = LocalServers.findFreePort();
        url = "http://127.0.0.1:" + port;
        Path log = archive.link().resolveSibling("sandbox-" + port + ".log");
        ProcessBuilder command = archive.command("sandbox", "--port=" + port).redirectOutput(log.toFile());
        command.command().addAll(List.of(arguments));
        command.environment().putAll(environment);
        process = command.start();
        try {
            await().atMost(Duration.ofMinutes(5))
                    .failFast(() -> assertThat(process.isAlive())
                            .as(Files.readString(log))
                            .isTrue())
                    .until(() -> Files.readString(log).contains("The sandbox is ready: " + url));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    RequestSpecification request() {
        return given().baseUri(url).port(URI.create(url).getPort());
    }

    Response get(String path) {
        return request().get("/api/v1" + path);
    }

    /** Runs a command against the sandbox, and returns its output and its errors. */
    String run(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder command = archive.command(arguments);
        command.environment().put("CONVOY_URL", url);
        Process client = command.start();
        String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(client.waitFor()).as(output).isZero();
        return output;
    }

    /** Returns the working directory of the server's process. */
    Path findDirectory() throws IOException {
        return Path.of(
                        "/proc",
                        String.valueOf(
                                process.children().findFirst().orElseThrow().pid()),
                        "cwd")
                .toRealPath();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
