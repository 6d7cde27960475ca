package io.convoy.program.scheduling.service;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Reason;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.migration.execution.store.RunReport.StepStatus;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.program.rules.admission.WithholdReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** A step whose progress has not changed for this long is reported as waiting. */
    private static final Duration MAX_IDLE_TIME = Duration.ofMinutes(1);

    private final Run run;
    private final boolean isIdle;
    private final String cluster;
    private final String reasonSuffix;

    private RunExplainer(Run run, Optional<StepReport> step, boolean hasFault) {
        Optional<Attempt> attempt = step.stream()
                .flatMap(report -> report.attempts().stream())
                .filter(candidate -> candidate.direction() == run.state().currentDirection())
                .reduce((earlier, later) -> later);
        String reason = step.map(report -> report.findReason(run.state()))
                .orElse(run.state().reason());
        boolean isSimulated = step.filter(report -> report.planned().apply() instanceof GeneralStep.Pretend)
                .isPresent();
        this.run = run;
        this.cluster = run.cluster().value();
        this.reasonSuffix = reason.isEmpty() ? "" : ": " + reason;
        boolean isYoung = step.stream()
                .flatMap(report -> report.attempts().stream())
                .filter(candidate -> candidate.direction() == run.state().currentDirection())
                .noneMatch(candidate -> isLongAgo(candidate.startedAt()));
        Duration allowance = step.map(report -> report.planned().estimateTimeWithoutProgress())
                .orElse(Duration.ZERO);
        this.isIdle = hasFault
                || (!isSimulated
                        && !isYoung
                        && attempt.filter(latest -> isStuck(latest, allowance)).isPresent());
    }

    /** The attempts are read after the run, so its step may be done already. */
    private boolean isStuck(Attempt attempt, Duration allowance) {
        return attempt.result()
                .map(Attempt.Result.FAILED::equals)
                .orElse(attempt.setbacks().looks() > 0
                        || isLongAgo(attempt.movedAt().plus(allowance)));
    }

    private boolean isLongAgo(Instant time) {
        return time.plus(MAX_IDLE_TIME).isBefore(run.changedAt());
    }

    /**
     * Explains a cluster's latest run.
     *
     * @param step the current step; empty if the stored plan cannot be parsed or the run has ended
     * @param withholdReason why that step must wait, such as an operator's hold or a closed maintenance window
     * @param faults the diagnosed faults of the network, which come first unless stopped clients wait for their start
     */
    static Explanation explain(
            Run run, Optional<StepReport> step, Optional<WithholdReason> withholdReason, List<NetworkFault> faults) {
        RunExplainer explainer = new RunExplainer(run, step, !faults.isEmpty());
        Explanation state = run.state().isDriven()
                ? explainer.explainActiveRun(step, withholdReason)
                : explainer.explainStoppedRun();
        if (faults.isEmpty()) {
            return state;
        }
        String diagnosis = faults.stream().map(NetworkFault::description).collect(Collectors.joining(". "));
        if (run.conditions().asksToStartClients()) {
            String repairs =
                    faults.stream().map(NetworkFault::remedy).distinct().collect(Collectors.joining(". "));
            return Explanation.of(
                    run.cluster(),
                    false,
                    state.keptBy().orElse(""),
                    new Reason(
                            state.text() + ". " + diagnosis,
                            "Start the clients first"
                                    + state.remedy()
                                            .map(remedy -> ": " + remedy)
                                            .orElse("") + ". Afterwards: " + repairs),
                    Optional.empty(),
                    state.instructions());
        }
        String remedies = Stream.concat(
                        faults.stream().map(NetworkFault::remedy),
                        state.remedy().map(remedy -> "For the run: " + remedy).stream())
                .distinct()
                .collect(Collectors.joining(". "));
        return Explanation.of(
                run.cluster(),
                false,
                faults.get(0).kind().name(),
                new Reason(diagnosis + ". " + state.text(), remedies),
                Optional.empty(),
                state.instructions());
    }

    private Explanation explainStoppedRun() {
        if (run.state() instanceof RunState.Succeeded) {
            return idle("", "It has moved, at " + formatEndTime(), "");
        }
        if (run.state() instanceof RunState.RolledBack) {
            return idle(
                    "",
                    "It was rolled back, at " + formatEndTime(),
                    "convoy retry " + cluster + " starts it again, and so does the approval of a new plan");
        }
        if (run.state() instanceof RunState.Abandoned) {
            return idle(
                    "ABANDONED",
                    run.state().reason() + " (" + formatEndTime() + ")",
                    "convoy evidence " + cluster + " lists what is left; the approval of a new plan starts it again");
        }
        return run.state() instanceof RunState.Paused
                ? idle("PAUSED", "It is paused" + reasonSuffix, "convoy resume " + cluster + " continues it")
                : idle(
                        "NEEDS_ATTENTION",
                        "It needs attention" + reasonSuffix,
                        "when it is fixed, convoy retry " + cluster + " tries again, and convoy rollback " + cluster
                                + " undoes all steps. If neither can work, see convoy override --help");
    }

    private String formatEndTime() {
        return DurationText.formatInstant(run.changedAt());
    }

    private Explanation explainActiveRun(Optional<StepReport> step, Optional<WithholdReason> withholdReason) {
        if (withholdReason.isPresent()) {
            return Explanation.of(run.cluster(), withholdReason.get());
        }
        boolean isRollingBack = run.state().currentDirection() == RunState.Direction.BACK;
        String stepDescription = step.map(stepReport -> (isRollingBack ? "the undo of step " : "step ")
                        + stepReport.planned().id() + ", "
                        + run.state().currentDirection().selectTitle(stepReport.planned()))
                .orElse("its first step");
        Optional<Step> currentStep =
                step.flatMap(stepReport -> run.state().currentDirection().selectStep(stepReport.planned()));
        Optional<OperatorRequest> request = step.flatMap(stepReport -> stepReport.findRequest(run.state()));
        if (step.filter(stepReport -> stepReport.isAsking(run.state().currentDirection()))
                .isPresent()) {
            // Include the step id in the suggested command, because "convoy answer" confirms the point of no return
            // only if that step is named explicitly.
            String stepArgument = currentStep.orElseThrow() instanceof GeneralStep.PointOfNoReturn
                    ? " " + step.orElseThrow().planned().id()
                    : "";
            return askOperator(
                    "ASKS",
                    "It waits at " + stepDescription,
                    run.conditions().findApplicationTrouble().isPresent()
                            ? ""
                            : "convoy answer " + cluster + stepArgument + " says yes"
                                    + request.flatMap(OperatorRequest::question)
                                            .filter(question -> !reasonSuffix.contains(question))
                                            .map(question -> " to: " + question)
                                            .orElse(""),
                    request);
        }

        if (request.isPresent()) {
            String waits = "It waits for the operator at " + stepDescription;
            return switch (request.get().need()) {
                case CORRECTION -> askOperator("BLOCKED", "It is blocked at " + stepDescription, "", request);
                case ACTION -> askOperator("OPERATOR", waits, "", request);
                case CONFIRMATION ->
                    askOperator(
                            "OPERATOR",
                            waits,
                            "when that is done, convoy answer " + cluster + " says yes to: "
                                    + request.get().describeQuestion(),
                            request);
            };
        }
        boolean begun = step.filter(stepReport -> stepReport.status() != StepStatus.PENDING)
                .isPresent();
        if (run.state() instanceof RunState.Waiting waiting && !begun) {
            Reason reason = Reason.of("It waits before " + stepDescription + reasonSuffix);
            return Explanation.of(run.cluster(), false, "WAITS", reason, Optional.of(waiting.until()), List.of());
        }
        if (isIdle) {
            return idle("NO_PROGRESS", "It is at " + stepDescription + reasonSuffix, "");
        }
        String text =
                (isRollingBack ? "It is rolling back, at " : "It is moving, at ") + stepDescription + reasonSuffix;
        return Explanation.of(run.cluster(), true, "", Reason.of(text), Optional.empty(), List.of());
    }

    private Explanation askOperator(String code, String text, String remedy, Optional<OperatorRequest> request) {
        Reason reason = new Reason(text + reasonSuffix, remedy);
        List<String> instructions = request.map(OperatorRequest::instructions).orElse(List.of());
        return Explanation.of(run.cluster(), false, code, reason, Optional.empty(), instructions);
    }

    private Explanation idle(String code, String text, String remedy) {
        return Explanation.of(run.cluster(), code, new Reason(text, remedy));
    }
}
