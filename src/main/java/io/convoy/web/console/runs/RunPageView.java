package io.convoy.web.console.runs;

import io.convoy.migration.execution.gates.EarlyQuestion;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.program.scheduling.lifecycle.MigrationState;
import io.convoy.program.scheduling.state.RunPosition;
import io.convoy.program.scheduling.state.RunStatus;
import io.convoy.web.api.runs.StepView;
import io.convoy.web.console.page.StateStyle;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A run with one of its phases in detail, prepared for the run page.
 *
 * @param reason why the run is in its state, redacted for the user; may be empty
 * @param currentStep null if the run is not at a step
 * @param question the question that the run asks an operator now; null if there is none
 * @param instructions what the current step needs the operator to do
 * @param shown the phase whose steps are listed
 */
record RunPageView(
        RunStatus status,
        String reason,
        @Nullable RunStepRow currentStep,
        @Nullable GateQuestion question,
        List<String> instructions,
        List<PhaseView> phases,
        PhaseView shown,
        List<RunActionButton> actions) {

    /**
     * A step that waits for an operator's answer.
     *
     * @param text the question or statement to confirm, which the step's title may repeat or shorten
     */
    record GateQuestion(String step, String title, String text, String why) {

        public String heading() {
            return text.contains(title) ? text : title;
        }

        /** Returns the question's text, or an empty string if {@link #heading} already contains it. */
        public String detail() {
            return heading().contains(text) ? "" : text;
        }
    }

    static RunPageView of(RunReport report, RunStatus status, String reason, Optional<Integer> phase, Instant now) {
        List<StepView> steps =
                report.steps().stream().map(step -> StepView.of(step, now)).toList();
        List<PhaseView> phases = PhaseView.groupByPhase(steps);
        Optional<StepReport> currentStep = findCurrentStep(report);
        PhaseView shown = phase.filter(number -> number > 0 && number <= phases.size())
                .map(number -> phases.get(number - 1))
                .orElseGet(() -> defaultPhase(phases));
        return new RunPageView(
                status,
                reason,
                currentStep.map(step -> new RunStepRow(StepView.of(step, now))).orElse(null),
                currentStep.flatMap(step -> findQuestion(report.run(), step)).orElse(null),
                currentStep
                        .flatMap(step -> step.findRequest(report.run().state()))
                        .map(OperatorRequest::instructions)
                        .orElse(List.of()),
                phases,
                shown,
                RunActionButton.listAvailable(report));
    }

    private static Optional<StepReport> findCurrentStep(RunReport report) {
        return report.run().state() instanceof RunState.Active state
                ? report.steps().stream().skip(state.step()).findFirst()
                : Optional.empty();
    }

    /** Returns the active phase or, failing that, the first unfinished one, or else the last. */
    private static PhaseView defaultPhase(List<PhaseView> phases) {
        return phases.stream()
                .filter(PhaseView::isActive)
                .findFirst()
                .or(() -> phases.stream()
                        .filter(phase -> phase.done() < phase.steps().size())
                        .findFirst())
                .orElseGet(() -> phases.get(phases.size() - 1));
    }

    /**
     * Returns the question that the current step asks an operator, if any. A step that is not a gate words it in its
     * request.
     */
    private static Optional<GateQuestion> findQuestion(Run run, StepReport currentStep) {
        Optional<OperatorRequest> confirmation = currentStep
                .findRequest(run.state())
                .filter(request -> request.need() == OperatorRequest.Need.CONFIRMATION)
                .filter(request -> !currentStep.isAsking(run.state().currentDirection()));
        if (confirmation.isPresent()) {
            return Optional.of(new GateQuestion(
                    currentStep.planned().id().value(),
                    confirmation.get().describeQuestion(),
                    "",
                    "Convoy cannot see this, and relies on your answer."));
        }
        boolean isRollingBack = run.state().currentDirection() == RunState.Direction.BACK;
        Optional<Step> step = run.state().currentDirection().selectStep(currentStep.planned());
        return step.filter(gateStep -> currentStep.isAsking(run.state().currentDirection()))
                // Show the question in every state in which Convoy polls the run, not only while it waits between
                // polls. Otherwise the form would vanish during a poll, while the operator is typing.
                .filter(gateStep -> run.state().isDriven())
                .map(gateStep -> new GateQuestion(
                        currentStep.planned().id().value(),
                        run.state().currentDirection().selectTitle(currentStep.planned()),
                        textOf(gateStep),
                        isRollingBack
                                ? currentStep.planned().undo().why()
                                : currentStep.planned().why()));
    }

    private static String textOf(Step gate) {
        if (gate instanceof GeneralStep.PointOfNoReturn pointOfNoReturn) {
            return pointOfNoReturn.statement();
        }
        return gate instanceof GeneralStep.Gate question ? question.question() : "";
    }

    /** Returns a copy that shows the question of a later step, unless the current step has its own. */
    RunPageView withEarlyQuestion(Optional<EarlyQuestion> early) {
        return early.filter(found -> question == null)
                .map(found -> new GateQuestion(
                        found.step(),
                        "Confirm the point of no return early",
                        found.describe(),
                        "Until then, the old side stays. Convoy asks again if a condition is open then."))
                .map(asked -> new RunPageView(status, reason, currentStep, asked, instructions, phases, shown, actions))
                .orElse(this);
    }

    /** Returns the name under which the form answers the question. */
    public String answerName() {
        String asked = question == null ? "" : question.step();
        return currentStep != null && currentStep.step().id().equals(asked)
                ? currentStep.step().answerAs().orElse(asked)
                : asked;
    }

    public StateStyle style() {
        return StateStyle.of(status.state());
    }

    public Run run() {
        return status.run();
    }

    public @Nullable RunPosition position() {
        return status.position().orElse(null);
    }

    /**
     * Returns whether the current step does nothing but ask the operator a question. The page then shows the answer
     * form in place of the step's progress.
     */
    public boolean isOnlyAsking() {
        return question != null && status.isAtGate();
    }

    /**
     * Returns the sentence under the page title that explains why the run is in its state. It is empty if it would
     * repeat the question to the operator or the current step's progress, which the page also shows.
     */
    public String lead() {
        boolean repeatsQuestion = question != null && !question.text().isEmpty() && reason.endsWith(question.text());
        boolean repeatsProgress =
                status.state() == MigrationState.MOVING && currentStep != null && currentStep.progress() != null;
        return repeatsQuestion || repeatsProgress ? "" : reason;
    }

    public boolean isAskedNow(RunStepRow row) {
        return isOnlyAsking()
                && question != null
                && question.step().equals(row.step().id());
    }

    /** Returns the CSS classes of the arrow between the old and the new nodes in the page's diagram. */
    public String arrowClasses() {
        boolean isFlowing = status.state() == MigrationState.MOVING || status.state() == MigrationState.ROLLING_BACK;
        return "tone-" + style().colour() + (isFlowing ? " flowing" : "")
                + (run().state().currentDirection() == RunState.Direction.BACK ? " reversed" : "");
    }

    public List<RunStepRow> steps() {
        return shown.steps().stream().map(RunStepRow::new).toList();
    }
}
