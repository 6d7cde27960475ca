package io.convoy.web.console;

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
public final class Browser implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** On a busy machine, axe takes minutes for a page that lists the whole fleet. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(10);

    private final ObjectMapper json = new ObjectMapper();
    private final HttpClient http = HttpClient.newHttpClient();
    private final AtomicInteger commandIds = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> pendingCommands = new ConcurrentHashMap<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final Process process;
    private final WebSocket page;

    private Browser(String executable) throws IOException {
        // Chromium's helper processes still write to the profile after it has exited, so the directory must not be one
        // that is deleted after the test.
        Path profile = Files.createTempDirectory(Path.of("target").toAbsolutePath(), "chromium");
        // Chromium does not start as root with its sandbox enabled.
        String sandboxOption = System.getProperty("user.name").equals("root") ? "--no-sandbox" : "--no-first-run";
        process = new ProcessBuilder(
                        executable,
                        "--headless",
                        sandboxOption,
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        "--disable-component-update",
                        // Despite these options, Chromium contacts its maker's services unless their names fail to
                        // resolve.
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.*, EXCLUDE localhost",
                        "--no-proxy-server",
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
        Path portFile = profile.resolve("DevToolsActivePort");
        await().atMost(TIMEOUT)
                .until(() ->
                        Files.exists(portFile) && Files.readAllLines(portFile).size() > 1);
        URI pageListUri =
                URI.create("http://127.0.0.1:" + Files.readAllLines(portFile).get(0) + "/json/list");
        URI socket = await().atMost(TIMEOUT)
                .until(() -> findPageSocket(pageListUri), Optional::isPresent)
                .orElseThrow();
        page = http.newWebSocketBuilder()
                .buildAsync(socket, new DevToolsListener())
                .join();
        List.of("Page", "Runtime", "Log").forEach(domain -> sendCommand(domain + ".enable", Map.of()));
    }

    /** Starts Chromium. If it is not installed, the test fails with installation advice. */
    public static Browser start() throws IOException {
        List<Path> searchPath = Arrays.stream(System.getenv("PATH").split(":", -1))
                .map(Path::of)
                .toList();
        Path executable = Stream.of("chromium", "chromium-browser", "google-chrome")
                .flatMap(name -> searchPath.stream().map(directory -> directory.resolve(name)))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError(
                                "This machine has no Chromium: install it (Debian's package is chromium) or leave this test out"));
        return new Browser(executable.toString());
    }

    private Optional<URI> findPageSocket(URI pageListUri) throws IOException, InterruptedException {
        HttpResponse<String> response =
                http.send(HttpRequest.newBuilder(pageListUri).build(), HttpResponse.BodyHandlers.ofString());
        for (JsonNode target : json.readTree(response.body())) {
            if (target.path("type").asText().equals("page")) {
                return Optional.of(
                        URI.create(target.path("webSocketDebuggerUrl").asText()));
            }
        }
        return Optional.empty();
    }

    public JsonNode sendCommand(String method, Map<String, ?> parameters) {
        int id = commandIds.incrementAndGet();
        CompletableFuture<JsonNode> response = new CompletableFuture<>();
        pendingCommands.put(id, response);
        try {
            page.sendText(json.writeValueAsString(Map.of("id", id, "method", method, "params", parameters)), true)
                    .join();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("The DevTools command cannot be serialised", e);
        }
        return response.orTimeout(COMMAND_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    public void openPage(String url) {
        sendCommand("Page.navigate", Map.of("url", url));
        await().atMost(TIMEOUT).until(() -> evaluate("document.readyState + ' ' + location.href")
                .asText()
                .equals("complete " + url));
    }

    /** Makes requests to matching URLs fail from now on. The patterns replace any earlier ones. */
    void blockUrls(String... patterns) {
        sendCommand("Network.enable", Map.of());
        sendCommand("Network.setBlockedURLs", Map.of("urls", List.of(patterns)));
    }

    /** Waits until the current page contains the text, even if the browser navigates in the meantime. */
    public void awaitText(String expectedText) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(
                        evaluate("document.readyState == 'complete' ? document.body.innerText : ''")
                                .asText())
                .contains(expectedText));
    }

    /** Evaluates a script in the page and returns its value. A promise is awaited. */
    public JsonNode evaluate(String script) {
        return sendCommand(
                        "Runtime.evaluate", Map.of("expression", script, "awaitPromise", true, "returnByValue", true))
                .path("result")
                .path("value");
    }

    /** The colour scheme that the user's operating system requests. */
    enum ColourScheme {
        LIGHT,
        DARK,
        FORCED
    }

    void emulateDisplay(int width, int height, ColourScheme scheme) {
        sendCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        sendCommand(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(
                                Map.of(
                                        "name",
                                        "prefers-color-scheme",
                                        "value",
                                        scheme == ColourScheme.DARK ? "dark" : "light"),
                                Map.of(
                                        "name",
                                        "forced-colors",
                                        "value",
                                        scheme == ColourScheme.FORCED ? "active" : "none"),
                                // Without this, colours would be measured during the transition between two schemes.
                                Map.of("name", "prefers-reduced-motion", "value", "reduce"))));
    }

    public void saveScreenshot(Path file) throws IOException {
        String data = sendCommand("Page.captureScreenshot", Map.of("format", "png"))
                .path("data")
                .asText();
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, Base64.getDecoder().decode(data));
    }

    /** Returns the script errors and the Content-Security-Policy violations so far. */
    public List<String> errors() {
        return List.copyOf(errors);
    }

    @Override
    public void close() {
        page.abort();
        process.destroy();
        process.onExit().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** Completes the pending command for each DevTools response, and records error events. */
    private final class DevToolsListener implements WebSocket.Listener {

        private final StringBuilder text = new StringBuilder();

        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                handleMessage(text.toString());
                text.setLength(0);
            }
            socket.request(1);
            return null;
        }

        private void handleMessage(String message) {
            try {
                JsonNode messageJson = json.readTree(message);
                CompletableFuture<JsonNode> pendingCommand =
                        pendingCommands.remove(messageJson.path("id").asInt());
                if (pendingCommand != null) {
                    pendingCommand.complete(messageJson.path("result"));
                } else if (messageJson.path("method").asText().equals("Runtime.exceptionThrown")
                        || messageJson.at("/params/entry/level").asText().equals("error")) {
                    errors.add(messageJson.path("params").toString());
                }
            } catch (JsonProcessingException e) {
                throw new IllegalStateException("Chromium sent invalid JSON", e);
            }
        }
    }
}
