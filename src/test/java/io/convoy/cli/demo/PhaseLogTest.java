package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.web.api.runs.StepView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PhaseLogTest {

    private static final List<String> PHASES = List.of("copy", "copy", "cutover", "copy");

    private final List<String> lines = new ArrayList<>();
    private final PhaseLog log = new PhaseLog(line -> lines.add(line.strip().replaceAll(" +", " ")));

    @Test
    void eachPhaseAndGateIsPrintedOnce() {
        assertThat(show("DONE", "UNDER_WAY", "PENDING", "PENDING")).isEmpty();
        assertThat(show("DONE", "DONE", "UNDER_WAY", "PENDING"))
                .containsExactly("✔ orders copy 6 s 2 of 4 steps", "? orders gate: Step 2");
        assertThat(show("DONE", "DONE", "UNDER_WAY", "PENDING")).isEmpty();
        assertThat(show("DONE", "DONE", "DONE", "DONE")).containsExactly("✔ orders copy 3 s 4 of 4 steps");
    }

    @Test
    void aRollbackListsItsPhasesInReverse() {
        show("DONE", "DONE", "DONE", "PENDING");

        assertThat(show("DONE", "UNDOING", "UNDONE", "PENDING"))
                .containsExactly("↩ orders rolling back: cutover", "↩ orders rolling back: copy");
    }

    private List<String> show(String... statuses) {
        lines.clear();
        log.show(
                "orders",
                IntStream.range(0, statuses.length)
                        .mapToObj(index -> createStep(index, statuses[index]))
                        .toList());
        return lines;
    }

    private static StepView createStep(int index, String status) {
        String phase = PHASES.get(index);
        return new StepView(
                "step-" + index,
                phase,
                "Step " + index,
                phase.equals("cutover") ? "gate" : "pretend",
                Optional.empty(),
                status,
                3,
                Duration.ZERO,
                Duration.ZERO,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }
}
