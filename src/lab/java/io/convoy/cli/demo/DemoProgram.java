package io.convoy.cli.demo;

import io.convoy.api.runs.RunDetail;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.RunView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The demo's program: a pilot wave with the real clusters, and a parallel wave with the simulated ones. */
final class DemoProgram {

    private final ConvoyClient convoy;
    private final Collection<String> real;
    private final Collection<String> pretended;
    private int atOnce;

    /**
     * Creates the program without storing it.
     *
     * @param concurrency how many of the real clusters may be migrated at the same time
     */
    DemoProgram(ConvoyClient convoy, Collection<String> real, Collection<String> pretended, int atOnce) {
        this.convoy = convoy;
        this.real = real;
        this.pretended = pretended;
        this.atOnce = atOnce;
    }

    void start() {
        save().forEach(wave -> convoy.post("/waves/" + wave.get("name") + "/start", Map.of()));
    }

    /**
     * Lets a second real cluster start once the first has reached its cutover. From then on the first run mostly waits,
     * so the two do not compete for the CPU.
     *
     * @return whether this call raised the limit
     */
    boolean raiseLimitAtCutover(Collection<RunDetail> runs) {
        if (atOnce > 1 || runs.size() == real.size() || runs.stream().noneMatch(DemoProgram::isAtCutover)) {
            return false;
        }
        atOnce = 2;
        save();
        return true;
    }

    private static boolean isAtCutover(RunDetail run) {
        return RunView.findCurrentStep(run)
                .filter(step -> step.phase().equals("cutover"))
                .isPresent();
    }

    /** Stores the program, and returns its waves. */
    private List<Map<String, Object>> save() {
        List<Map<String, Object>> waves = new ArrayList<>(List.of(Map.of("name", "pilot", "clusters", real)));
        if (!pretended.isEmpty()) {
            waves.add(Map.of("name", "neighbours", "select", "team=neighbours", "order", "LONGEST_FIRST"));
        }
        convoy.put(
                "/program",
                Map.of(
                        "limits",
                        Map.of(
                                "clusters",
                                atOnce + 2,
                                "rules",
                                List.of(
                                        Map.of("by", "tier", "only", "gold", "clusters", atOnce),
                                        Map.of("by", "team", "clusters", 2))),
                        "waves",
                        waves));
        return waves;
    }
}
