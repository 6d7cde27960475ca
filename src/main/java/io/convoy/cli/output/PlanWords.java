package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.base.DurationWords;
import io.convoy.inventory.model.Counted;
import java.time.Duration;
import java.util.List;
import java.util.stream.StreamSupport;

/** What there is to say first of a plan. */
public final class PlanWords {

    private PlanWords() {}

    /** What keeps the plan from being approved, and what to do about it; empty where nothing does. */
    public static List<String> blockers(JsonNode plan) {
        return findings(plan, "BLOCKER", "BLOCKED");
    }

    /** What a reviewer accepts by approving the plan. */
    public static List<String> warnings(JsonNode plan) {
        return findings(plan, "WARNING", "Warning");
    }

    private static List<String> findings(JsonNode plan, String severity, String label) {
        return StreamSupport.stream(plan.path("findings").spliterator(), false)
                .filter(finding -> finding.path("severity").asText().equals(severity))
                .map(finding -> label + ": " + finding.path("subject").asText() + ": "
                        + finding.path("message").asText() + " "
                        + finding.path("remedy").asText())
                .toList();
    }

    /** Who uses the cluster now. */
    public static List<String> clients(JsonNode answer) {
        if (!answer.path("known").asBoolean()) {
            return List.of("Clients  unknown: Convoy cannot ask this cluster");
        }
        JsonNode clients = answer.path("clients");
        return clients.isEmpty()
                ? List.of("Clients  none is connected now")
                : StreamSupport.stream(clients.spliterator(), false)
                        .map(client -> "Client   " + client.asText())
                        .toList();
    }

    /** How many steps it has, and how long they are expected to take. */
    public static String length(JsonNode plan) {
        Duration all = StreamSupport.stream(plan.path("steps").spliterator(), false)
                .map(step -> Duration.parse(step.path("expected").asText("PT0S")))
                .reduce(Duration.ZERO, Duration::plus);
        return Counted.of(plan.path("steps").size(), "step") + ", about " + DurationWords.of(all);
    }
}
