package io.convoy.cli.output;

import io.convoy.common.base.Texts;
import io.convoy.migration.execution.run.Progress;
import io.convoy.web.api.runs.RunDetail;
import io.convoy.web.api.runs.RunSummary;
import io.convoy.web.api.runs.StepView;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Prints the progress of runs: one permanent line for each finished step, followed by the current step with a progress
 * bar for each node. The current step is redrawn on every update, and is omitted if the output is not an interactive
 * terminal.
 */
public final class ProgressBoard {

    private static final int BAR_WIDTH = 24;

    private final PrintWriter out;
    private final boolean shortensSteps;
    private final boolean interactive = Terminal.isInteractive();
    /** Identifies the permanent lines that have been printed, so that each appears only once. */
    private final Set<String> printedKeys = new HashSet<>();

    private int drawnLineCount;

    public ProgressBoard(PrintWriter out) {
        this(out, true);
    }

    private ProgressBoard(PrintWriter out, boolean shortensSteps) {
        this.out = out;
        this.shortensSteps = shortensSteps;
    }

    /** Returns a board that does not shorten the lines of finished steps to the terminal's width. */
    public static ProgressBoard withWholeLines(PrintWriter out) {
        return new ProgressBoard(out, false);
    }

    public void show(List<RunDetail> runs) {
        eraseCurrentStep();
        for (RunDetail run : runs) {
            String prefix = runs.size() > 1 ? run.summary().cluster() + ": " : "";
            run.steps().forEach(step -> printIfEnded(run.summary().id(), prefix, step));
        }
        runs.forEach(run -> RunView.findCurrentStep(run).ifPresent(step -> printOperatorRequest(run.summary(), step)));
        if (interactive) {
            runs.forEach(run -> RunView.findCurrentStep(run)
                    .ifPresent(step -> drawCurrentStep(step, run.summary().reason())));
        }
        out.flush();
    }

    public void finish() {
        eraseCurrentStep();
        out.flush();
    }

    /**
     * Prints a finished or undone step once: its title, its duration and the first line of evidence that it recorded.
     * The columns before the evidence take about 60 characters.
     */
    private void printIfEnded(String runId, String prefix, StepView step) {
        boolean hasEnded = step.status().equals("DONE") || step.status().equals("UNDONE");
        if (hasEnded && printedKeys.add(runId + step.id() + step.status())) {
            out.printf(
                    "  %s %-44s %6.1f s  %s%n",
                    step.status().equals("DONE") ? "✔" : "↩",
                    shorten(prefix + step.title(), 44),
                    step.seconds(),
                    shorten(step.evidence().stream().findFirst().orElse(""), Math.max(20, Terminal.width() - 60)));
        }
    }

    private String shorten(String text, int width) {
        return shortensSteps ? Texts.fitWidth(text, width) : text;
    }

    /** Prints each instruction for the operator once and untruncated, even if the output is a pipe. */
    private void printOperatorRequest(RunSummary run, StepView step) {
        step.progress().ifPresent(progress -> progress.request().ifPresent(request -> {
            List<String> lines = new ArrayList<>(request.instructions());
            lines.replaceAll(Launcher::adapt);
            if (lines.isEmpty()) {
                lines.add(progress.detail());
            }
            if (RunView.awaitsConfirmation(step)) {
                lines.add("Then confirm it: " + Launcher.name() + " answer " + run.cluster());
            }
            String key = run.id() + step.id() + step.status();
            lines.stream().filter(line -> printedKeys.add(key + line)).forEach(line -> out.println("  ! " + line));
        }));
    }

    private void drawCurrentStep(StepView step, String reason) {
        List<String> lines = new ArrayList<>();
        Progress progress = step.progress().orElseGet(() -> Progress.unmeasured(reason));
        lines.add(String.format(
                "  ▶ %-44s %s  %s",
                Texts.fitWidth(step.title(), 44), formatBar(progress.fraction()), progress.detail()));
        for (Progress.Part part : progress.parts()) {
            lines.add(String.format(
                    "      %-40s %s  %s", Texts.fitWidth(part.name(), 40), formatBar(part.fraction()), part.detail()));
        }
        lines.forEach(line -> out.println(Texts.fitWidth(line.replace('\n', ' '), Terminal.width() - 1)));
        drawnLineCount += lines.size();
    }

    /** Moves the cursor up and clears the lines that were drawn for the current step. */
    private void eraseCurrentStep() {
        if (drawnLineCount > 0) {
            out.print("\u001b[" + drawnLineCount + "A\u001b[J");
            drawnLineCount = 0;
        }
    }

    static String formatBar(OptionalDouble fraction) {
        if (fraction.isEmpty()) {
            return " ".repeat(BAR_WIDTH + 5);
        }
        int filledWidth = (int) Math.round(fraction.getAsDouble() * BAR_WIDTH);
        return "█".repeat(filledWidth)
                + "░".repeat(BAR_WIDTH - filledWidth)
                + String.format("%4.0f%%", fraction.getAsDouble() * 100);
    }
}
