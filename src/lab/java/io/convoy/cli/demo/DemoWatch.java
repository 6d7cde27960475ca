package io.convoy.cli.demo;

import io.convoy.api.runs.RunDetail;
import io.convoy.cli.client.Patience;
import io.convoy.cli.output.Narrator;
import io.convoy.cli.output.ProgressBoard;
import io.convoy.cli.output.RunView;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Polls the demo's runs until all have ended, or until one needs an operator's action that the demo does not perform.
 */
final class DemoWatch {

    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final String FIRST = "The program begins";

    private final Narrator narrator;
    private final DemoPause pause;
    private final DemoProgram program;
    private volatile String present = FIRST;

    DemoWatch(Narrator narrator, DemoPause pause, DemoProgram program) {
        this.program = program;
        this.narrator = narrator;
        this.pause = pause;
    }

    /** Follows the runs and returns their final state, by cluster. */
    Map<String, RunDetail> follow(Map<String, DemoRun> followed) {
        ProgressBoard board = new ProgressBoard(narrator.out());
        Map<String, RunDetail> seen = new LinkedHashMap<>();
        narrator.goesOn(() -> present);
        do {
            Patience.pause(EVERY);
            boolean othersMove = seen.values().stream().anyMatch(run -> !RunView.isStopped(run));
            followed.forEach((cluster, run) -> run.look(othersMove).ifPresent(found -> seen.put(cluster, found)));
            List<RunDetail> runs = List.copyOf(seen.values());
            board.show(runs);
            present = runs.isEmpty() ? FIRST : RunView.describeCurrentSteps(runs);
            pause.mayCome(runs, board);
            if (program.raiseLimitAtCutover(runs)) {
                board.finish();
                narrator.say("The data is copied, so the program's limit is raised to two gold clusters at a time.");
            }
        } while (stuck(seen).isEmpty() && !(seen.size() == followed.size() && allStand(seen)));
        board.finish();
        return seen;
    }

    private static boolean allStand(Map<String, RunDetail> runs) {
        return runs.values().stream().allMatch(RunView::isStopped);
    }

    /** Returns a message with the reason for each run that needs an operator's attention. */
    static List<String> stuck(Map<String, RunDetail> runs) {
        return runs.values().stream()
                .filter(run -> RunView.isStopped(run) && !RunView.isCompleted(run))
                .map(run -> run.summary().cluster() + " needs attention: "
                        + run.summary().reason())
                .toList();
    }
}
