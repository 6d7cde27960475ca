package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.PlanFiles;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Creates the plans of the demo's clusters and approves each, as a reviewer would. */
final class DemoPlanner {

    private final ConvoyClient client;
    private final DemoDirectory directory;
    private final Narrator narrator;

    DemoPlanner(ConvoyClient client, DemoDirectory directory, Narrator narrator) {
        this.client = client;
        this.directory = directory;
        this.narrator = narrator;
    }

    /**
     * Plans the cluster's migration, writes the plan as a YAML and a Markdown file, prints the path of the latter, and
     * approves the plan. Returns the plan revision as the API sent it.
     */
    JsonNode planAndApprove(String cluster) throws IOException {
        client.post("/clusters/" + cluster + "/plans", Map.of());
        JsonNode latestRevision = client.get("/clusters/" + cluster + "/plans/latest");
        JsonNode plan = latestRevision.path("plan");
        narrator.printDetail(
                "Planned " + cluster + " in " + plan.path("steps").size() + " steps: " + formatPhases(plan));
        for (JsonNode finding : plan.path("findings")) {
            if (finding.path("severity").asText().equals("BLOCKER")) {
                narrator.printLine("  It is blocked: " + finding.path("subject").asText() + ": "
                        + finding.path("message").asText());
            }
        }
        var files =
                PlanFiles.writeLatestPlan(client, cluster, plan.path("fleet").asText(), directory.plansDirectory());
        String digest = latestRevision.path("digest").asText();
        client.put(
                "/clusters/" + cluster + "/plans/latest/approval",
                Map.of("digest", digest, "comment", "demo: approved automatically"));
        narrator.printLine("Planned and approved the move of " + cluster + ": " + files.get(1));
        return latestRevision;
    }

    private static String formatPhases(JsonNode plan) {
        Set<String> phases = new LinkedHashSet<>();
        plan.path("steps").forEach(step -> phases.add(step.path("phase").asText()));
        return String.join(" → ", phases);
    }
}
