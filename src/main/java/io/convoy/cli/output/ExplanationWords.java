package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** Why a cluster is or is not moving, in words. */
public final class ExplanationWords {

    private ExplanationWords() {}

    public static List<String> of(JsonNode why) {
        List<String> lines = new ArrayList<>();
        lines.add(why.path("cluster").asText() + ": " + why.path("reason").asText());
        why.path("instructions").forEach(instruction -> lines.add("  - " + instruction.asText()));
        if (why.path("expectedRelease").isTextual()) {
            lines.add("Expected release: " + Times.minute(why.path("expectedRelease")));
        }
        if (why.path("expectedStart").isTextual()) {
            lines.add("Expected to start: " + Times.minute(why.path("expectedStart")));
        }
        return lines;
    }
}
