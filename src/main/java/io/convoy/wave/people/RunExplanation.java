package io.convoy.wave.people;

import io.convoy.base.DurationText;
import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.execution.store.RunReport.StepStatus;
import io.convoy.execution.store.RunReport.StepReport;
import io.convoy.plan.model.GeneralStep;
import io.convoy.plan.model.Step;
import io.convoy.program.decide.WithholdReason;
import java.util.List;
import java.util.Optional;

/** Explains why a cluster's run is or is not progressing: what it is doing, or what it is waiting for. */
final class RunExplanation {

    private final Run run;
    private final String cluster;
    private final String said;

    private RunExplanation(Run run) {
        this.run = run;
        this.cluster = run.cluster().value();
        this.said = run.state().reason().isEmpty() ? "" : ": " + run.state().reason();
    }

    /**
     * Explains a cluster's latest run.
     *
     * @param step the current step; empty if the plan is unreadable or the run has ended
     * @param withholdReason what withholds that step, such as a hold or a closed window
     */
    static Explanation of(Run run, Optional<StepReport> step, Optional<WithholdReason> keeper) {
        RunExplanation why = new RunExplanation(run);
        return run.state().isDriven() ? why.driven(step, keeper) : why.standing();
    }

    private Explanation standing() {
        if (run.state() instanceof RunState.Succeeded) {
            return still("It has moved, at " + ended(), Optional.empty());
        }
        if (run.state() instanceof RunState.RolledBack) {
            return still(
                    "It was rolled back, at " + ended() + ": ./convoy retry " + cluster
                            + " starts it again, and so does the approval of a new plan",
                    Optional.empty());
        }
        if (run.state() instanceof RunState.Abandoned) {
            return still(
                    run.state().reason() + " (" + ended() + "). ./convoy evidence " + cluster
                            + " lists what is left; the approval of a new plan starts it again",
                    Optional.of("ABANDONED"));
        }
        return run.state() instanceof RunState.Paused
                ? still("It is paused" + said + "; ./convoy resume " + cluster + " continues it", Optional.of("PAUSED"))
                : still(
                        "It needs attention" + said + "; when it is fixed, ./convoy retry " + cluster
                                + " tries again, and ./convoy rollback " + cluster
                                + " undoes all steps. If neither can work, see ./convoy override --help",
                        Optional.of("NEEDS_ATTENTION"));
    }

    private String ended() {
        return DurationText.formatInstant(run.changedAt());
    }

    private Explanation driven(Optional<StepReport> step, Optional<WithholdReason> keeper) {
        if (keeper.isPresent()) {
            return new Explanation(
                    run.cluster(),
                    false,
                    keeper.get().words(),
                    Optional.of(keeper.get().kind()),
                    keeper.get().release());
        }
        boolean isBack = run.state().currentDirection() == RunState.Direction.BACK;
        String at = step.map(one -> (isBack ? "the undo of step " : "step ")
                        + one.planned().id() + ", " + one.planned().title())
                .orElse("its first step");
        Optional<Step> current =
                step.flatMap(one -> run.state().currentDirection().selectStep(one.planned()));
        if (current.filter(Step::waitsForOperator).isPresent()) {
            // The command refuses to pass the point of no return unless the step is named.
            String named = current.get() instanceof GeneralStep.PointOfNoReturn
                    ? " " + step.orElseThrow().planned().id()
                    : "";
            return new Explanation(
                    run.cluster(),
                    false,
                    "It waits at " + at + said + "; ./convoy answer " + cluster + named + " says yes",
                    Optional.of("ASKS"),
                    Optional.empty(),
                    Optional.empty(),
                    step.flatMap(one -> one.findRequest(run.state()))
                            .map(OperatorRequest::instructions)
                            .orElse(List.of()));
        }
        Optional<OperatorRequest> request = step.flatMap(one -> one.findRequest(run.state()));
        if (request.isPresent()) {
            return awaitingOperator(at, request.get());
        }
        boolean begun = step.filter(one -> one.status() != StepStatus.PENDING).isPresent();
        if (run.state() instanceof RunState.Waiting waiting && !begun) {
            return new Explanation(
                    run.cluster(),
                    false,
                    "It waits before " + at + said,
                    Optional.of("WAITS"),
                    Optional.of(waiting.until()));
        }
        return new Explanation(
                run.cluster(),
                true,
                (isBack ? "It is rolling back, at " : "It is moving, at ") + at + said,
                Optional.empty(),
                Optional.empty());
    }

    private Explanation awaitingOperator(String at, OperatorRequest request) {
        String reason =
                switch (request.need()) {
                    case CORRECTION -> "It is blocked at " + at + said;
                    case ACTION -> "It waits for the operator at " + at + said;
                    case CONFIRMATION ->
                        "It waits for the operator at " + at + said + "; when that is done, ./convoy answer " + cluster
                                + " confirms it";
                };
        String keptBy = request.need() == OperatorRequest.Need.CORRECTION ? "BLOCKED" : "OPERATOR";
        return new Explanation(
                run.cluster(),
                false,
                reason,
                Optional.of(keptBy),
                Optional.empty(),
                Optional.empty(),
                request.instructions());
    }

    private Explanation still(String reason, Optional<String> keptBy) {
        return new Explanation(run.cluster(), false, reason, keptBy, Optional.empty());
    }
}
