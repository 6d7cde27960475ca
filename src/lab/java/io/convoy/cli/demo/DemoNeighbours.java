package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Patience;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The demo's clusters that have no servers and whose migrations are simulated with the {@code pretend} strategy. */
final class DemoNeighbours {

    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final ConvoyClient convoy;
    private final List<String> names;

    private DemoNeighbours(ConvoyClient convoy, List<String> names) {
        this.convoy = convoy;
        this.names = names;
    }

    /** Plans and approves every simulated cluster. */
    static DemoNeighbours approved(ConvoyClient convoy) {
        List<String> names = new ArrayList<>();
        for (JsonNode cluster : convoy.get("/clusters?limit=500").path("items")) {
            if (cluster.path("strategy").asText().equals("pretend")) {
                names.add(cluster.path("name").asText());
            }
        }
        for (String name : names) {
            convoy.post("/clusters/" + name + "/plans", Map.of());
            String digest = convoy.get("/clusters/" + name + "/plans/latest")
                    .path("digest")
                    .asText();
            convoy.put(
                    "/clusters/" + name + "/plans/latest/approval",
                    Map.of("digest", digest, "comment", "demo: pretended"));
        }
        return new DemoNeighbours(convoy, List.copyOf(names));
    }

    List<String> names() {
        return names;
    }

    /** Waits until the runs of all simulated clusters have succeeded. */
    void await() {
        long began = System.nanoTime();
        while (!names.stream().allMatch(name -> state(name).equals("SUCCEEDED"))) {
            if (System.nanoTime() - began > LONGEST.toNanos()) {
                throw new IllegalStateException("Not all simulated clusters have moved: " + names);
            }
            Patience.pause(EVERY);
        }
    }

    private String state(String name) {
        return run(name).path("state").asText("NOT_STARTED");
    }

    private JsonNode run(String name) {
        return convoy.get("/runs?cluster=" + name + "&limit=1").path("items").path(0);
    }
}
