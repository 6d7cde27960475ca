package io.convoy.manual;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Polls a cluster's run over HTTP, which costs less than starting the command line each second. */
final class RunObserver {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> STANDING = Set.of("SUCCEEDED", "ROLLED_BACK", "NEEDS_ATTENTION", "PAUSED");

    private final String runsUrl;
    private final String cluster;

    RunObserver(OperatorShell shell, String cluster) {
        this.runsUrl = shell.localize("http://127.0.0.1:8080/api/v1/runs");
        this.cluster = cluster;
    }

    /** Waits until the step whose id has this ending is under way, and returns its id. Fails at once if the run stops before. */
    String awaitStep(String ending) {
        return await("the step " + ending)
                .atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> findStepUnderWay(ending), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<String> findStepUnderWay(String ending) throws IOException {
        JsonNode newest = get("?limit=1&cluster=" + cluster).path("items").path(0);
        if (newest.isMissingNode()) {
            return Optional.empty();
        }
        JsonNode run = get("/" + newest.path("id").asText());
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
        try (InputStream body = URI.create(runsUrl + path).toURL().openStream()) {
            return JSON.readTree(body);
        }
    }
}
