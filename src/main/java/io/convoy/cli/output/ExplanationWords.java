package io.convoy.cli.output;

import io.convoy.wave.people.Explanation;
import java.util.ArrayList;
import java.util.List;

/** Describes why a cluster is or is not moving. */
public final class ExplanationWords {

    private ExplanationWords() {}

    public static List<String> of(Explanation explanation) {
        List<String> lines = new ArrayList<>();
        lines.add(explanation.cluster() + ": " + explanation.reason());
        explanation.instructions().forEach(instruction -> lines.add("  - " + instruction));
        explanation.expectedRelease().ifPresent(time -> lines.add("Expected release: " + Times.minute(time)));
        explanation.expectedStart().ifPresent(time -> lines.add("Expected to start: " + Times.minute(time)));
        return lines;
    }
}
