package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.runs.RunDetail;
import io.convoy.api.runs.StepView;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Patience;
import io.convoy.cli.output.Narrator;
import io.convoy.cli.output.ProgressBoard;
import io.convoy.cli.output.RunView;
import io.convoy.wave.people.Explanation;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Acts as an operator who puts a hold on the whole program midway through the demo, shows why each run is waiting, and
 * releases the hold.
 */
final class DemoPause {

    private static final Duration LENGTH = Duration.ofSeconds(2);
    private static final Duration UNTIL_IT_ACTS = Duration.ofSeconds(2);
    private static final int STEPS_BEFORE = 4;

    private final ConvoyClient convoy;
    private final Narrator narrator;
    private boolean over;

    DemoPause(ConvoyClient convoy, Narrator narrator) {
        this.convoy = convoy;
        this.narrator = narrator;
    }

    /** Demonstrates the hold once, as soon as every run has completed some steps and none has ended. */
    void mayCome(List<RunDetail> runs, ProgressBoard board) {
        if (over || runs.isEmpty() || !runs.stream().allMatch(DemoPause::isInTheMiddle)) {
            return;
        }
        over = true;
        board.finish();
        convoy.put("/holds/program", Map.of("reason", "the demo pauses for a moment"));
        Patience.pause(UNTIL_IT_ACTS);
        long begun = begun();
        narrator.say("Paused: a hold on the whole program. Each run waits for:");
        for (RunDetail run : runs) {
            String cluster = run.summary().cluster();
            narrator.say("  " + cluster + ": "
                    + convoy.get("/clusters/" + cluster + "/explain", Explanation.class)
                            .reason());
        }
        Patience.pause(LENGTH);
        long meanwhile = begun() - begun;
        if (meanwhile > 0) {
            throw new IllegalStateException(meanwhile + " steps were started during a hold");
        }
        convoy.delete("/holds/program");
        narrator.say("Released: no step was started during the hold.");
    }

    /** Counts all steps that the audit record lists as started. */
    private long begun() {
        long begun = 0;
        String after = "0";
        while (!after.isEmpty()) {
            JsonNode page = convoy.get("/audit?limit=1000&after=" + after);
            for (JsonNode entry : page.path("items")) {
                begun += entry.path("act").asText().equals("step.begun") ? 1 : 0;
            }
            after = page.path("next").asText("");
        }
        return begun;
    }

    private static boolean isInTheMiddle(RunDetail run) {
        int done = 0;
        for (StepView step : run.steps()) {
            done += step.status().equals("DONE") ? 1 : 0;
        }
        return done >= STEPS_BEFORE && done < run.steps().size() && !RunView.isStopped(run);
    }
}
