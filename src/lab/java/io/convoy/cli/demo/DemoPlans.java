package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.Narrator;
import io.convoy.cli.output.PlanFiles;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Creates the plans of the demo's clusters and approves each by its digest, as a reviewer would. */
final class DemoPlans {

    private final ConvoyClient convoy;
    private final DemoPlace place;
    private final Narrator narrator;

    DemoPlans(ConvoyClient convoy, DemoPlace place, Narrator narrator) {
        this.convoy = convoy;
        this.place = place;
        this.narrator = narrator;
    }

    JsonNode approved(String cluster) throws IOException {
        convoy.post("/clusters/" + cluster + "/plans", Map.of());
        JsonNode latest = convoy.get("/clusters/" + cluster + "/plans/latest");
        JsonNode plan = latest.path("plan");
        narrator.say("Planned " + cluster + " in " + plan.path("steps").size() + " steps: " + phases(plan));
        for (JsonNode finding : plan.path("findings")) {
            if (finding.path("severity").asText().equals("BLOCKER")) {
                narrator.say("  It is blocked: " + finding.path("subject").asText() + ": "
                        + finding.path("message").asText());
            }
        }
        var files = PlanFiles.write(convoy, cluster, plan.path("fleet").asText(), place.plans());
        String digest = latest.path("digest").asText();
        convoy.put(
                "/clusters/" + cluster + "/plans/latest/approval",
                Map.of("digest", digest, "comment", "demo: approved automatically"));
        narrator.say("  approved by its digest; with its rollback and its reasons it is in " + files.get(1));
        return latest;
    }

    private static String phases(JsonNode plan) {
        Set<String> phases = new LinkedHashSet<>();
        plan.path("steps").forEach(step -> phases.add(step.path("phase").asText()));
        return String.join(" → ", phases);
    }
}
