package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.RunView;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Follows one cluster's run, and plays the people that it asks: the owners of its clients, and whoever says "no way back". */
final class DemoRun {

    private static final String ROLLING_BACK = "rolling back";

    private static final Duration LONGEST_START = Duration.ofMinutes(2);

    private static final Set<String> ASKING = Set.of("gate", "leave-clients", "point-of-no-return");

    private final ConvoyClient convoy;
    private final String cluster;
    private final DemoUsers users;
    private final boolean rollBack;
    private final Set<String> answered = new HashSet<>();
    private long waitsSince = System.nanoTime();

    DemoRun(ConvoyClient convoy, String cluster, DemoUsers users, boolean rollBack) {
        this.convoy = convoy;
        this.cluster = cluster;
        this.users = users;
        this.rollBack = rollBack;
    }

    /**
     * The run as it stands now, after whoever it asks has answered; empty while it has not begun.
     *
     * @param othersMove whether it may have to wait for others
     */
    Optional<JsonNode> look(boolean othersMove) {
        JsonNode runs = convoy.get("/runs?cluster=" + cluster).path("items");
        if (runs.isEmpty()) {
            checkStarts(othersMove);
            return Optional.empty();
        }
        JsonNode run = convoy.get("/runs/" + runs.get(0).path("id").asText());
        if (RunView.stands(run)) {
            users.phase("after");
        } else {
            RunView.current(run).ifPresent(step -> accompany(run.path("id").asText(), step));
        }
        return Optional.of(run);
    }

    private void checkStarts(boolean othersMove) {
        if (othersMove) {
            waitsSince = System.nanoTime();
        }
        if (System.nanoTime() - waitsSince > LONGEST_START.toNanos()) {
            throw new IllegalStateException("The wave did not start " + cluster + ": "
                    + convoy.get("/clusters/" + cluster + "/explain")
                            .path("reason")
                            .asText());
        }
    }

    void phase(String name) {
        users.phase(name);
    }

    private void accompany(String run, JsonNode step) {
        boolean back = step.path("status").asText().equals("UNDOING");
        users.phase(back ? ROLLING_BACK : step.path("phase").asText());
        String kind = step.path(back ? "undo" : "kind").asText();
        // Whoever is started anew before Convoy has looked once would seem to be there since before.
        boolean hasLooked =
                !kind.equals("leave-clients") || step.at("/progress/detail").isTextual();
        if (ASKING.contains(kind) && hasLooked && answered.add(step.path("id").asText() + back)) {
            answer(run, step, back);
        }
        // Clients with the new list may also contact an old broker, and Convoy then leaves the decision to the
        // operator.
        if (kind.equals("leave-clients")
                && RunView.awaitsConfirmation(step)
                && answered.add(step.path("id").asText() + " confirmed")) {
            confirm(run, step, "the demo has restarted all its clients with the new bootstrap servers");
        }
    }

    private void answer(String run, JsonNode step, boolean back) {
        if (step.path("kind").asText().equals("point-of-no-return") && rollBack) {
            convoy.post("/runs/" + run + "/rollback", Map.of());
            return;
        }
        if (step.path("id").asText().endsWith(back ? "-start-clients" : "-stop-clients")) {
            users.close();
        } else if (step.path("phase").asText().equals("cutover")) {
            moveClients(back);
        }
        if (step.path("kind").asText().equals("leave-clients") && !back) {
            // Convoy sees for itself that they have moved.
            return;
        }
        confirm(run, step, "the demo says yes");
    }

    private void confirm(String run, JsonNode step, String comment) {
        convoy.post(
                "/runs/" + run + "/steps/" + step.path("id").asText() + "/confirmation", Map.of("comment", comment));
    }

    private void moveClients(boolean back) {
        if (back) {
            users.cutBack();
        } else {
            users.cutOver();
        }
    }
}
