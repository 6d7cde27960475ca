package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiResponses;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.migration.plan.model.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The parts of a plan document that commands summarise. It omits the steps' actions, whose kinds depend on the server's version. */
public record PlanSynopsis(String fleet, List<Finding> findings, List<StepOutline> steps) {

    public record StepOutline(String phase, Optional<Duration> expected) {}

    /** Reads the plan from an API response that contains one plan revision. */
    public static PlanSynopsis of(JsonNode revision) {
        return ApiResponses.read(revision.path("plan"), PlanSynopsis.class);
    }

    /** Describes each problem found during planning that prevents the plan's approval, with its remedy. */
    public List<String> describeBlockers() {
        return describeFindings(Finding.Severity.BLOCKER, "BLOCKED");
    }

    /** Describes each risk that a reviewer accepts by approving the plan. */
    public List<String> describeWarnings() {
        return describeFindings(Finding.Severity.WARNING, "Warning");
    }

    private List<String> describeFindings(Finding.Severity severity, String label) {
        return findings.stream()
                .filter(finding -> finding.severity() == severity)
                .map(finding -> label + ": " + finding.subject() + ": " + finding.message() + " " + finding.remedy())
                .toList();
    }

    /** Describes the number of steps and their expected total duration. */
    public String describeLength() {
        Duration total =
                steps.stream().flatMap(step -> step.expected().stream()).reduce(Duration.ZERO, Duration::plus);
        return Plurals.format(steps.size(), "step") + ", about " + DurationText.format(total);
    }
}
