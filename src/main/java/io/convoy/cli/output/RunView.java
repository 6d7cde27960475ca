package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Patience;
import io.convoy.cli.client.UrlText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Questions about a run as the API tells it. */
public final class RunView {

    private static final Set<String> STANDING =
            Set.of("SUCCEEDED", "ROLLED_BACK", "ABANDONED", "NEEDS_ATTENTION", "PAUSED");

    private static final Set<String> ENDED = Set.of("SUCCEEDED", "ROLLED_BACK");

    private static final Duration EVERY = Duration.ofSeconds(1);

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private RunView() {}

    public static JsonNode latest(ConvoyClient convoy, String cluster) {
        JsonNode runs = convoy.get("/runs?cluster=" + cluster + "&limit=1").path("items");
        if (runs.isEmpty()) {
            throw new IllegalStateException("Cluster " + cluster
                    + " has no run: approve its plan and start its wave, or see ./convoy explain " + cluster);
        }
        return runs.get(0);
    }

    /** The run of this id, or the newest one of the cluster of this name. */
    public static JsonNode find(ConvoyClient convoy, String idOrCluster) {
        return convoy.get("/runs/"
                + (isId(idOrCluster)
                        ? idOrCluster
                        : latest(convoy, idOrCluster).path("id").asText()));
    }

    /** The run that comes after the one of this id, once it has begun. */
    public static JsonNode after(ConvoyClient convoy, String cluster, String before) {
        String newest = "/runs?limit=1&cluster=" + UrlText.of(cluster);
        JsonNode run = convoy.get(newest).path("items").path(0);
        while (run.isMissingNode() || run.path("id").asText().equals(before)) {
            Patience.pause(EVERY);
            run = convoy.get(newest).path("items").path(0);
        }
        return run;
    }

    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }

    /** Whose run it is, its state and why. */
    public static String words(JsonNode run) {
        String reason = run.path("reason").asText();
        return run.path("cluster").asText() + ": " + run.path("state").asText()
                + (reason.isEmpty() ? "" : ", " + reason);
    }

    public static boolean stands(JsonNode run) {
        return STANDING.contains(run.path("state").asText());
    }

    /** Whether it has succeeded or is rolled back; an abandoned run leaves work to the operator. */
    public static boolean ended(JsonNode run) {
        return ENDED.contains(run.path("state").asText());
    }

    /** What is being worked at in each, with how far it has come, on one line. */
    public static String steps(List<JsonNode> runs) {
        return runs.stream()
                .flatMap(run -> current(run).stream()
                        .map(step -> run.path("cluster").asText() + ": "
                                + step.path("title").asText() + percent(step)))
                .collect(Collectors.joining("; "));
    }

    private static String percent(JsonNode step) {
        JsonNode fraction = step.at("/progress/fraction");
        return fraction.isNumber()
                ? ", " + Math.round(fraction.asDouble() * 100) + " %"
                : step.at("/progress/detail").isTextual()
                        ? " (" + step.at("/progress/detail").asText() + ")"
                        : "";
    }

    /** Whether the step waits for the operator to confirm what Convoy cannot observe. */
    public static boolean awaitsConfirmation(JsonNode step) {
        return step.at("/progress/request/need").asText().equals("CONFIRMATION");
    }

    /** The step that is being worked at, in either direction. */
    public static Optional<JsonNode> current(JsonNode run) {
        return StreamSupport.stream(run.path("steps").spliterator(), false)
                .filter(step -> Set.of("UNDER_WAY", "UNDOING", "FAILED")
                        .contains(step.path("status").asText()))
                .reduce((first, second) -> second);
    }
}
