package io.convoy.cli.demo;

import io.convoy.cli.output.Terminal;
import io.convoy.cli.output.TextTable;
import io.convoy.common.base.DurationText;
import io.convoy.web.api.runs.RunDetail;
import io.convoy.web.api.runs.StepView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of the demo for one cluster.
 *
 * @param expectedState the state in which its run must have ended
 * @param independentProblems the problems found by checks that are independent of Convoy
 */
record DemoReport(
        RunDetail run,
        DemoWorkload.WorkloadResult workloadResult,
        String expectedState,
        List<String> independentProblems) {

    DemoReport {
        independentProblems = List.copyOf(independentProblems);
    }

    String headline() {
        double seconds = secondsByPhase().values().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
        return clusterName() + ": " + run.summary().state() + ", its "
                + run.steps().size() + " steps took " + DurationText.format(Duration.ofSeconds(Math.round(seconds)));
    }

    List<String> faults() {
        List<String> faults = new ArrayList<>();
        if (!run.summary().state().equals(expectedState)) {
            faults.add(clusterName() + " should have ended " + expectedState + ": "
                    + run.summary().reason());
        }
        workloadResult.fault().ifPresent(fault -> faults.add(clusterName() + ": " + fault));
        independentProblems.forEach(problem -> faults.add(clusterName() + ": independent check: " + problem));
        return faults;
    }

    String details() {
        TextTable table = new TextTable(List.of("phase", "seconds"));
        secondsByPhase().forEach((phase, sum) -> table.addRow(List.of(phase, String.format(Locale.ROOT, "%.1f", sum))));
        return headline()
                + System.lineSeparator()
                + table.render(Terminal.width())
                + workloadResult.details()
                + formatSteps();
    }

    private String formatSteps() {
        return run.steps().stream()
                .map(step -> String.format(
                        Locale.ROOT,
                        "%n%6.1f s  %s: %s",
                        step.seconds(),
                        step.title(),
                        String.join("; ", step.evidence())))
                .collect(Collectors.joining("", "", System.lineSeparator()));
    }

    private Map<String, Double> secondsByPhase() {
        Map<String, Double> seconds = new LinkedHashMap<>();
        for (StepView step : run.steps()) {
            seconds.merge(step.phase(), step.seconds(), Double::sum);
        }
        return seconds;
    }

    private String clusterName() {
        return run.summary().cluster();
    }
}
