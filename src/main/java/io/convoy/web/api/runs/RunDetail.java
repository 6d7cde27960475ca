package io.convoy.web.api.runs;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.convoy.migration.execution.notes.Leftover;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.program.scheduling.triage.RunCondition;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The JSON form of a run with all of its steps.
 *
 * @param left the items that an abandoned run leaves for the operator to clean up; empty for other runs
 * @param whoMayAnswer a sentence that says who may answer; present only while the run waits at a gate for an operator's
 *     answer
 * @param conditions what is wrong with the run, or what it waits for, the most urgent first
 */
public record RunDetail(
        @JsonUnwrapped RunSummary summary,
        List<StepView> steps,
        List<Leftover> left,
        Optional<String> whoMayAnswer,
        List<RunCondition> conditions) {

    public RunDetail {
        steps = List.copyOf(steps);
        left = List.copyOf(left);
        // The command line may read the answer of an earlier server.
        conditions = List.copyOf(Objects.requireNonNullElse(conditions, List.of()));
    }

    static RunDetail of(
            RunReport report,
            RunSummary summary,
            List<Leftover> leftovers,
            Optional<String> whoMayAnswer,
            List<RunCondition> conditions,
            Instant now) {
        return new RunDetail(
                summary,
                report.steps().stream().map(step -> StepView.of(step, now)).toList(),
                leftovers,
                whoMayAnswer,
                conditions);
    }
}
