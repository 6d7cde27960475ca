package io.convoy.cli.demo;

import io.convoy.api.runs.RunDetail;
import io.convoy.api.runs.StepView;
import io.convoy.base.DurationText;
import io.convoy.cli.output.Table;
import io.convoy.cli.output.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result of the demo for one cluster.
 *
 * @param expectedState the state in which its run must have ended
 * @param independentProblems the problems found by checks that are independent of Convoy
 */
record DemoReport(RunDetail run, DemoUsers.Verdict verdict, String state, List<String> objections) {

    DemoReport {
        objections = List.copyOf(objections);
    }

    String headline() {
        double seconds =
                phases().values().stream().mapToDouble(Double::doubleValue).sum();
        return cluster() + ": " + run.summary().state() + ", its " + run.steps().size() + " steps took "
                + DurationText.format(Duration.ofSeconds(Math.round(seconds)));
    }

    List<String> faults() {
        List<String> faults = new ArrayList<>();
        if (!run.summary().state().equals(state)) {
            faults.add(cluster() + " should have ended " + state + ": "
                    + run.summary().reason());
        }
        verdict.fault().ifPresent(fault -> faults.add(cluster() + ": " + fault));
        objections.forEach(objection -> faults.add(cluster() + ": independent check: " + objection));
        return faults;
    }

    String details() {
        Table table = new Table(List.of("phase", "seconds"));
        phases().forEach((phase, sum) -> table.row(List.of(phase, String.format(Locale.ROOT, "%.1f", sum))));
        return headline() + System.lineSeparator() + table.fitting(Terminal.width()) + verdict.details();
    }

    private Map<String, Double> phases() {
        Map<String, Double> seconds = new LinkedHashMap<>();
        for (StepView step : run.steps()) {
            seconds.merge(step.phase(), step.seconds(), Double::sum);
        }
        return seconds;
    }

    private String cluster() {
        return run.summary().cluster();
    }
}
