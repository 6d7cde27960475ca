package io.convoy.cli.demo;

import io.convoy.web.api.runs.StepView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Summarises runs in one line for each gate that they reach, and one for each phase that they finish or undo. */
final class PhaseLog {

    private final Consumer<String> printer;
    private final Set<String> printedKeys = new HashSet<>();

    PhaseLog(Consumer<String> printer) {
        this.printer = printer;
    }

    /** Prints what has happened since the last call for this cluster. */
    void show(String cluster, List<StepView> steps) {
        List<List<StepView>> phases = splitIntoPhases(steps);
        int stepsSoFar = 0;
        for (List<StepView> phase : phases) {
            stepsSoFar += phase.size();
            phase.stream()
                    .filter(step -> isGate(step.kind()) && !step.status().equals("PENDING"))
                    .forEach(step -> printOnce("?", cluster, step, "gate: " + step.title()));
            if (phase.stream().allMatch(step -> step.status().equals("DONE"))
                    && !phase.stream().allMatch(step -> isGate(step.kind()))) {
                long seconds =
                        Math.round(phase.stream().mapToDouble(StepView::seconds).sum());
                printOnce(
                        "✔",
                        cluster,
                        phase.get(0),
                        "%-14s %4d s   %2d of %d steps"
                                .formatted(phase.get(0).phase(), seconds, stepsSoFar, steps.size()));
            }
        }
        Collections.reverse(phases);
        phases.stream()
                .filter(phase -> phase.stream().map(StepView::status).anyMatch(Set.of("UNDOING", "UNDONE")::contains))
                .map(phase -> phase.get(0))
                .forEach(first -> printOnce("↩", cluster, first, "rolling back: " + first.phase()));
    }

    /** A plan may return to a phase, so only consecutive steps belong together. */
    private static List<List<StepView>> splitIntoPhases(List<StepView> steps) {
        List<List<StepView>> phases = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= steps.size(); end++) {
            if (end == steps.size()
                    || !steps.get(end).phase().equals(steps.get(start).phase())) {
                phases.add(steps.subList(start, end));
                start = end;
            }
        }
        return phases;
    }

    private static boolean isGate(String kind) {
        return DemoRunDriver.INTERACTIVE_STEP_KINDS.contains(kind);
    }

    private void printOnce(String mark, String cluster, StepView step, String text) {
        if (printedKeys.add(mark + cluster + "/" + step.id())) {
            printer.accept("  %s %-9s %s".formatted(mark, cluster, text));
        }
    }
}
