package io.convoy.wave.service;

import io.convoy.base.DurationText;
import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.execution.store.RunReport.StepReport;
import io.convoy.execution.store.RunReport.StepStatus;
import io.convoy.plan.model.GeneralStep;
import io.convoy.plan.model.Step;
import io.convoy.program.decide.WithholdReason;
import java.util.List;
import java.util.Optional;

/**
 * Explains why a cluster's run is or is not progressing: what it is doing, or what it is waiting for.
 *
 * <p>A run is one execution of a cluster's migration plan. {@code isDriven()} is true while Convoy keeps polling the
 * run by itself.
 *
 * <p>Each {@code Explanation} has a boolean that says whether the run is making progress, and may have an API code for
 * the kind of wait. For example, {@code ASKS} means that a step awaits an operator's answer, and {@code WAITS} that a
 * step is waiting to begin.
 */
final class RunExplainer {

    private final Run run;
    private final String cluster;
    private final String reasonSuffix;

    private RunExplainer(Run run) {
        this.run = run;
        this.cluster = run.cluster().value();
        this.reasonSuffix =
                run.state().reason().isEmpty() ? "" : ": " + run.state().reason();
    }

    /**
     * Explains a cluster's latest run.
     *
     * @param step the current step; empty if the stored plan cannot be parsed or the run has ended
     * @param withholdReason why that step must wait, such as an operator's hold or a closed maintenance window
     */
    static Explanation explain(Run run, Optional<StepReport> step, Optional<WithholdReason> withholdReason) {
        RunExplainer explainer = new RunExplainer(run);
        return run.state().isDriven()
                ? explainer.explainActiveRun(step, withholdReason)
                : explainer.explainStoppedRun();
    }

    private Explanation explainStoppedRun() {
        if (run.state() instanceof RunState.Succeeded) {
            return idleExplanation("It has moved, at " + formatEndTime(), Optional.empty());
        }
        if (run.state() instanceof RunState.RolledBack) {
            return idleExplanation(
                    "It was rolled back, at " + formatEndTime() + ": ./convoy retry " + cluster
                            + " starts it again, and so does the approval of a new plan",
                    Optional.empty());
        }
        if (run.state() instanceof RunState.Abandoned) {
            return idleExplanation(
                    run.state().reason() + " (" + formatEndTime() + "). ./convoy evidence " + cluster
                            + " lists what is left; the approval of a new plan starts it again",
                    Optional.of("ABANDONED"));
        }
        return run.state() instanceof RunState.Paused
                ? idleExplanation(
                        "It is paused" + reasonSuffix + "; ./convoy resume " + cluster + " continues it",
                        Optional.of("PAUSED"))
                : idleExplanation(
                        "It needs attention" + reasonSuffix + "; when it is fixed, ./convoy retry " + cluster
                                + " tries again, and ./convoy rollback " + cluster
                                + " undoes all steps. If neither can work, see ./convoy override --help",
                        Optional.of("NEEDS_ATTENTION"));
    }

    private String formatEndTime() {
        return DurationText.formatInstant(run.changedAt());
    }

    private Explanation explainActiveRun(Optional<StepReport> step, Optional<WithholdReason> withholdReason) {
        if (withholdReason.isPresent()) {
            return new Explanation(
                    run.cluster(),
                    false,
                    withholdReason.get().description(),
                    Optional.of(withholdReason.get().kind()),
                    withholdReason.get().releaseTime());
        }
        boolean isRollingBack = run.state().currentDirection() == RunState.Direction.BACK;
        String stepDescription = step.map(stepReport -> (isRollingBack ? "the undo of step " : "step ")
                        + stepReport.planned().id() + ", "
                        + stepReport.planned().title())
                .orElse("its first step");
        Optional<Step> currentStep =
                step.flatMap(stepReport -> run.state().currentDirection().selectStep(stepReport.planned()));
        if (currentStep.filter(Step::waitsForOperator).isPresent()) {
            // Include the step id in the suggested command, because "convoy answer" confirms the point of no return
            // only if that step is named explicitly.
            String stepArgument = currentStep.get() instanceof GeneralStep.PointOfNoReturn
                    ? " " + step.orElseThrow().planned().id()
                    : "";
            return new Explanation(
                    run.cluster(),
                    false,
                    "It waits at " + stepDescription + reasonSuffix + "; ./convoy answer " + cluster + stepArgument
                            + " says yes",
                    Optional.of("ASKS"),
                    Optional.empty(),
                    Optional.empty(),
                    step.flatMap(stepReport -> stepReport.findRequest(run.state()))
                            .map(OperatorRequest::instructions)
                            .orElse(List.of()));
        }
        Optional<OperatorRequest> request = step.flatMap(stepReport -> stepReport.findRequest(run.state()));
        if (request.isPresent()) {
            return explainOperatorRequest(stepDescription, request.get());
        }
        boolean begun = step.filter(stepReport -> stepReport.status() != StepStatus.PENDING)
                .isPresent();
        if (run.state() instanceof RunState.Waiting waiting && !begun) {
            return new Explanation(
                    run.cluster(),
                    false,
                    "It waits before " + stepDescription + reasonSuffix,
                    Optional.of("WAITS"),
                    Optional.of(waiting.until()));
        }
        return new Explanation(
                run.cluster(),
                true,
                (isRollingBack ? "It is rolling back, at " : "It is moving, at ") + stepDescription + reasonSuffix,
                Optional.empty(),
                Optional.empty());
    }

    private Explanation explainOperatorRequest(String stepDescription, OperatorRequest request) {
        String reason =
                switch (request.need()) {
                    case CORRECTION -> "It is blocked at " + stepDescription + reasonSuffix;
                    case ACTION -> "It waits for the operator at " + stepDescription + reasonSuffix;
                    case CONFIRMATION ->
                        "It waits for the operator at " + stepDescription + reasonSuffix
                                + "; when that is done, ./convoy answer " + cluster + " confirms it";
                };
        String withholdKind = request.need() == OperatorRequest.Need.CORRECTION ? "BLOCKED" : "OPERATOR";
        return new Explanation(
                run.cluster(),
                false,
                reason,
                Optional.of(withholdKind),
                Optional.empty(),
                Optional.empty(),
                request.instructions());
    }

    private Explanation idleExplanation(String reason, Optional<String> withholdKind) {
        return new Explanation(run.cluster(), false, reason, withholdKind, Optional.empty());
    }
}
