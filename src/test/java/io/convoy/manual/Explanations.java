package io.convoy.manual;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Set;

/** Polls what {@code convoy explain} would print, over HTTP, which costs less than starting the command line each time. */
record Explanations(OperatorShell shell, String cluster) {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> STANDING = Set.of("SUCCEEDED", "ROLLED_BACK", "NEEDS_ATTENTION", "PAUSED");

    /** Returns the reason and the instructions once they contain the text. Fails at once if the run stops before. */
    String awaitText(String text) {
        return await("an explanation with '" + text + "'")
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .until(this::read, explanation -> explanation.contains(text));
    }

    private String read() throws IOException {
        JsonNode explanation = get("/clusters/" + cluster + "/explain");
        String text = explanation.path("reason").asText() + " " + explanation.path("instructions");
        String state =
                get("/runs?limit=1&cluster=" + cluster).at("/items/0/state").asText();
        if (STANDING.contains(state)) {
            throw new IllegalStateException("The run is " + state + ": " + text);
        }
        return text;
    }

    private JsonNode get(String path) throws IOException {
        URI url = URI.create(shell.localize("http://127.0.0.1:8080/api/v1") + path);
        try (InputStream body = url.toURL().openStream()) {
            return JSON.readTree(body);
        }
    }
}
