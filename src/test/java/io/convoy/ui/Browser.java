package io.convoy.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives one page in the machine's own Chromium through the DevTools protocol, so that nothing has to be downloaded.
 */
final class Browser implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http = HttpClient.newHttpClient();
    private final AtomicInteger calls = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> open = new ConcurrentHashMap<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();
    private final Process process;
    private final WebSocket page;

    private Browser(String program) throws IOException {
        // Chromium's helper processes still write to the profile after it has exited, so the directory must not be one
        // that is deleted after the test.
        Path profile = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "chromium");
        // Chromium does not start as root with its sandbox enabled.
        String asRoot = System.getProperty("user.name").equals("root") ? "--no-sandbox" : "--no-first-run";
        process = new ProcessBuilder(
                        program,
                        "--headless",
                        asRoot,
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-quic",
                        "--disable-sync",
                        "--no-first-run",
                        "--hide-scrollbars",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        "about:blank")
                .redirectErrorStream(true)
                .redirectOutput(profile.resolve("chromium.log").toFile())
                .start();
        Path port = profile.resolve("DevToolsActivePort");
        await().atMost(PATIENCE)
                .until(() -> Files.exists(port) && Files.readAllLines(port).size() > 1);
        URI pages = URI.create("http://127.0.0.1:" + Files.readAllLines(port).get(0) + "/json/list");
        URI socket = await().atMost(PATIENCE)
                .until(() -> page(pages), Optional::isPresent)
                .orElseThrow();
        page = http.newWebSocketBuilder().buildAsync(socket, new Answers()).join();
        List.of("Page", "Runtime", "Log").forEach(domain -> call(domain + ".enable", Map.of()));
    }

    /** Starts Chromium. If it is not installed, the test fails with installation advice. */
    static Browser start() throws IOException {
        List<Path> path = Arrays.stream(System.getenv("PATH").split(":", -1))
                .map(Path::of)
                .toList();
        Path program = Stream.of("chromium", "chromium-browser", "google-chrome")
                .flatMap(name -> path.stream().map(directory -> directory.resolve(name)))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError(
                                "This machine has no Chromium: install it (Debian's package is chromium) or leave this test out"));
        return new Browser(program.toString());
    }

    private Optional<URI> page(URI list) throws IOException, InterruptedException {
        HttpResponse<String> answer =
                http.send(HttpRequest.newBuilder(list).build(), HttpResponse.BodyHandlers.ofString());
        for (JsonNode target : json.readTree(answer.body())) {
            if (target.path("type").asText().equals("page")) {
                return Optional.of(
                        URI.create(target.path("webSocketDebuggerUrl").asText()));
            }
        }
        return Optional.empty();
    }

    JsonNode call(String method, Map<String, ?> parameters) {
        int id = calls.incrementAndGet();
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        open.put(id, answer);
        try {
            page.sendText(json.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true)
                    .join();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("A map can be written as JSON", e);
        }
        return answer.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    void open(String address) {
        call("Page.navigate", Map.of("url", address));
        await().atMost(PATIENCE).until(() -> evaluate("document.readyState + ' ' + location.href")
                .asText()
                .equals("complete " + address));
    }

    /** Makes requests to matching URLs fail from now on. The patterns replace any earlier ones. */
    void block(String... patterns) {
        call("Network.enable", Map.of());
        call("Network.setBlockedURLs", Map.of("urls", List.of(patterns)));
    }

    /** Waits until the current page contains the text, even if the browser navigates in the meantime. */
    void awaitText(String words) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(
                        evaluate("document.readyState == 'complete' ? document.body.innerText : ''")
                                .asText())
                .contains(words));
    }

    /** Evaluates a script in the page and returns its value. A promise is awaited. */
    JsonNode evaluate(String script) {
        return call("Runtime.evaluate", Map.of("expression", script, "awaitPromise", true, "returnByValue", true))
                .path("result")
                .path("value");
    }

    /** The colour scheme that the user's operating system requests. */
    enum Colours {
        LIGHT,
        DARK,
        FORCED
    }

    void see(int width, int height, Colours colours) {
        call(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        call(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(
                                Map.of(
                                        "name",
                                        "prefers-color-scheme",
                                        "value",
                                        colours == Colours.DARK ? "dark" : "light"),
                                Map.of("name", "forced-colors", "value", colours == Colours.FORCED ? "active" : "none"),
                                // Without this, colours would be measured during the transition between two schemes.
                                Map.of("name", "prefers-reduced-motion", "value", "reduce"))));
    }

    void picture(Path file) throws IOException {
        String data = call("Page.captureScreenshot", Map.of("format", "png"))
                .path("data")
                .asText();
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, Base64.getDecoder().decode(data));
    }

    /** Returns the script errors and the Content-Security-Policy violations so far. */
    List<String> complaints() {
        return List.copyOf(complaints);
    }

    @Override
    public void close() {
        page.abort();
        process.destroy();
        process.onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Completes the pending command for each DevTools response, and records error events. */
    private final class Answers implements WebSocket.Listener {

        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                take(text.toString());
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }

        private void take(String message) {
            try {
                JsonNode read = json.readTree(message);
                CompletableFuture<JsonNode> waiting =
                        open.remove(read.path("id").asInt());
                if (waiting != null) {
                    waiting.complete(read.path("result"));
                } else if (read.path("method").asText().equals("Runtime.exceptionThrown")
                        || read.at("/params/entry/level").asText().equals("error")) {
                    complaints.add(read.path("params").toString());
                }
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("Chromium speaks JSON", e);
            }
        }
    }
}
