package io.convoy.cli.demo;

import io.convoy.cli.client.Sleeper;
import io.convoy.cli.output.ProgressBoard;
import io.convoy.cli.output.RunView;
import io.convoy.lab.nodes.LabDirectory;
import io.convoy.web.api.runs.RunDetail;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Polls the demo's runs until all have ended, or until one needs an operator's action that the demo does not perform. A
 * run is the migration of one cluster. Each run has a {@code DemoRunDriver}, which answers the steps that wait for an
 * operator.
 */
final class DemoMonitor {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final String BETWEEN_STEPS = "Waiting for the next step";

    private final Narrator narrator;

    /**
     * The demo's migration schedule. It limits how many clusters of the tier {@code gold} migrate at a time. That tier
     * holds the clusters that have real servers rather than simulated ones.
     */
    private final DemoProgram program;

    private final DemoDirectory directory;
    private final Set<String> clustersWithNewSeeds = new HashSet<>();

    private volatile String status = BETWEEN_STEPS;

    DemoMonitor(Narrator narrator, DemoProgram program, DemoDirectory directory) {
        this.directory = directory;
        this.program = program;
        this.narrator = narrator;
    }

    /** Follows the runs and returns their final state, by cluster. */
    Map<String, RunDetail> followRuns(Map<String, DemoRunDriver> drivers) {
        ProgressBoard board = ProgressBoard.withWholeLines(narrator.out());
        PhaseLog phases = new PhaseLog(narrator::printLine);
        Map<String, RunDetail> runsByCluster = new LinkedHashMap<>();
        narrator.setIdleStatus(() -> status);
        do {
            Sleeper.sleep(POLL_INTERVAL);
            boolean otherRunsActive = runsByCluster.values().stream().anyMatch(run -> !RunView.isStopped(run));
            drivers.forEach((cluster, run) ->
                    run.poll(otherRunsActive).ifPresent(polledRun -> runsByCluster.put(cluster, polledRun)));
            List<RunDetail> runs = List.copyOf(runsByCluster.values());
            runs.forEach(this::addNewSeedsIfDue);
            if (narrator.isVerbose()) {
                board.show(runs);
            } else {
                runs.forEach(run -> phases.show(run.summary().cluster(), run.steps()));
            }
            String currentSteps = RunView.describeCurrentSteps(runs);
            status = currentSteps.isEmpty() ? BETWEEN_STEPS : currentSteps;

            if (program.raiseLimitAfterCopy(runs)) {
                board.finish();
                narrator.printDetail(
                        "The data is copied, so the program's limit is raised to two gold clusters at a time.");
            }
        } while (describeStuckRuns(runsByCluster).isEmpty()
                && !(runsByCluster.size() == drivers.size() && areAllStopped(runsByCluster)));
        board.finish();
        return runsByCluster;
    }

    /** Edits Cassandra's seeds before the first decommission has to ask for it. K8ssandra's operator does that itself. */
    private void addNewSeedsIfDue(RunDetail run) {
        String cluster = run.summary().cluster();
        boolean isDue = RunView.findCurrentStep(run)
                        .filter(step -> step.phase().equals("retirement"))
                        .isPresent()
                && run.steps().stream().anyMatch(step -> step.kind().equals("decommission-node"))
                && !cluster.equals(K8ssandraDemoCluster.CLUSTER.value());
        if (isDue && clustersWithNewSeeds.add(cluster)) {
            SeedEditor.addNewSeeds(new LabDirectory(directory.labDirectory()), cluster);
        }
    }

    private static boolean areAllStopped(Map<String, RunDetail> runs) {
        return runs.values().stream().allMatch(RunView::isStopped);
    }

    /** Returns a message with the reason for each run that needs an operator's attention. */
    static List<String> describeStuckRuns(Map<String, RunDetail> runs) {
        return runs.values().stream()
                .filter(run -> RunView.isStopped(run) && !RunView.isCompleted(run))
                .map(run -> run.summary().cluster() + " needs attention"
                        + RunView.findCurrentStep(run)
                                .map(step -> " at '" + step.title() + "'")
                                .orElse("") + ": " + run.summary().reason())
                .toList();
    }
}
