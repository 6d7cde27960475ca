package io.convoy.manual;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.StreamSupport;

/** Polls a cluster's run over HTTP, which costs less than starting the command line each second. */
final class RunObserver {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> STANDING = Set.of("SUCCEEDED", "ROLLED_BACK", "NEEDS_ATTENTION", "PAUSED");

    private final String apiUrl;
    private final String cluster;

    RunObserver(OperatorShell shell, String cluster) {
        this.apiUrl = shell.localize("http://127.0.0.1:8080/api/v1");
        this.cluster = cluster;
    }

    /**
     * Waits until the step whose id has this suffix is in progress, and returns its id. The test fails at once if the
     * run stops first.
     */
    String awaitStep(String ending) {
        return await("the step " + ending)
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> findStepUnderWay(ending), Optional::isPresent)
                .orElseThrow();
    }

    /**
     * Returns what {@code convoy explain} would print, once it contains the text. The test fails at once if the run
     * stops first.
     */
    String awaitExplanation(String text) {
        return await("an explanation with '" + text + "'")
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .until(this::explain, explanation -> explanation.contains(text));
    }

    /**
     * Waits until the step whose id has this suffix is in progress or done. A short step may never be seen in progress.
     */
    void awaitBegun(String ending) {
        await("the start of the step " + ending)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    String id = get("/runs?limit=1&cluster=" + cluster)
                            .at("/items/0/id")
                            .asText();
                    return StreamSupport.stream(get("/runs/" + id).path("steps").spliterator(), false)
                            .anyMatch(step -> step.path("id").asText().endsWith(ending)
                                    && !step.path("status").asText().equals("PENDING"));
                });
    }

    void awaitState(String state) {
        await("the state " + state)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(200))
                .until(
                        () -> get("/runs?limit=1&cluster=" + cluster)
                                .at("/items/0/state")
                                .asText(),
                        state::equals);
    }

    JsonNode readEvidence() throws IOException {
        return get("/clusters/" + cluster + "/evidence");
    }

    private String explain() throws IOException {
        JsonNode explanation = get("/clusters/" + cluster + "/explain");
        String text = explanation.path("reason").asText() + " " + explanation.path("instructions");
        String state =
                get("/runs?limit=1&cluster=" + cluster).at("/items/0/state").asText();
        if (STANDING.contains(state)) {
            throw new IllegalStateException("The run is " + state + ": " + text);
        }
        return text;
    }

    private Optional<String> findStepUnderWay(String ending) throws IOException {
        JsonNode newest = get("/runs?limit=1&cluster=" + cluster).path("items").path(0);
        if (newest.isMissingNode()) {
            return Optional.empty();
        }
        JsonNode run = get("/runs/" + newest.path("id").asText());
        if (STANDING.contains(run.path("state").asText())) {
            throw new IllegalStateException("The run is " + run.path("state").asText() + " before the step " + ending
                    + ": " + run.path("reason").asText());
        }
        for (JsonNode step : run.path("steps")) {
            String id = step.path("id").asText();
            if (id.endsWith(ending) && step.path("status").asText().equals("UNDER_WAY")) {
                return Optional.of(id);
            }
        }
        return Optional.empty();
    }

    private JsonNode get(String path) throws IOException {
        URLConnection request = URI.create(apiUrl + path).toURL().openConnection();
        request.setRequestProperty("Accept", "application/json");
        try (InputStream body = request.getInputStream()) {
            return JSON.readTree(body);
        }
    }
}
