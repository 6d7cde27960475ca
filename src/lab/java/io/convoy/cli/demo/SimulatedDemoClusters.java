package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Sleeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The demo's clusters that have no servers and whose migrations are simulated with the {@code pretend} strategy. */
final class SimulatedDemoClusters {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final ConvoyClient client;
    private final List<String> names;

    private SimulatedDemoClusters(ConvoyClient client, List<String> names) {
        this.client = client;
        this.names = names;
    }

    /** Plans and approves every simulated cluster. */
    static SimulatedDemoClusters planAndApprove(ConvoyClient client) {
        List<String> names = new ArrayList<>();
        for (JsonNode cluster : client.get("/clusters?limit=500").path("items")) {
            if (cluster.path("strategy").asText().equals("pretend")) {
                names.add(cluster.path("name").asText());
            }
        }
        for (String name : names) {
            client.post("/clusters/" + name + "/plans", Map.of());
            String digest = client.get("/clusters/" + name + "/plans/latest")
                    .path("digest")
                    .asText();
            client.put(
                    "/clusters/" + name + "/plans/latest/approval",
                    Map.of("digest", digest, "comment", "demo: pretended"));
        }
        return new SimulatedDemoClusters(client, List.copyOf(names));
    }

    List<String> names() {
        return names;
    }

    /** Waits until the runs of all simulated clusters have succeeded. */
    void awaitCompletion() {
        long startNanos = System.nanoTime();
        while (!names.stream().allMatch(name -> fetchRunState(name).equals("SUCCEEDED"))) {
            if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                throw new IllegalStateException("Not all simulated clusters have moved: " + names);
            }
            Sleeper.sleep(POLL_INTERVAL);
        }
    }

    private String fetchRunState(String name) {
        return fetchLatestRun(name).path("state").asText("NOT_STARTED");
    }

    private JsonNode fetchLatestRun(String name) {
        return client.get("/runs?cluster=" + name + "&limit=1").path("items").path(0);
    }
}
