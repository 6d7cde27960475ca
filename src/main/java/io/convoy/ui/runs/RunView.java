package io.convoy.ui.runs;

import io.convoy.api.runs.StepView;
import io.convoy.execution.run.OperatorRequest;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.execution.store.RunReport;
import io.convoy.execution.store.RunReport.StepReport;
import io.convoy.plan.model.Step;
import io.convoy.ui.page.Look;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A run with one of its phases in detail, prepared for the run page.
 *
 * @param reason why the run is in its state, redacted for the user; may be empty
 * @param present the current step; null if there is none
 * @param question the question that the run asks an operator now; null if there is none
 * @param instructions what the current step needs the operator to do
 * @param shown the phase whose steps are listed
 */
record RunView(
        Run run,
        String reason,
        @Nullable StepRow present,
        @Nullable Question question,
        List<String> instructions,
        List<PhaseView> phases,
        PhaseView shown,
        List<RunAct> acts) {

    /** A step that waits for an operator's answer. */
    record Question(String step, String title, String why) {}

    static RunView of(RunReport report, String reason, Optional<Integer> phase, Instant now) {
        List<StepView> steps =
                report.steps().stream().map(step -> StepView.of(step, now)).toList();
        List<PhaseView> phases = PhaseView.of(steps);
        Optional<StepReport> at = present(report);
        PhaseView shown = phase.filter(number -> number > 0 && number <= phases.size())
                .map(number -> phases.get(number - 1))
                .orElseGet(() -> usual(phases));
        return new RunView(
                report.run(),
                reason,
                at.map(step -> new StepRow(StepView.of(step, now))).orElse(null),
                at.flatMap(step -> question(report.run(), step)).orElse(null),
                at.flatMap(step -> step.findRequest(report.run().state()))
                        .map(OperatorRequest::instructions)
                        .orElse(List.of()),
                phases,
                shown,
                RunAct.of(report));
    }

    private static Optional<StepReport> present(RunReport report) {
        return report.run().state() instanceof RunState.Active at
                ? report.steps().stream().skip(at.step()).findFirst()
                : Optional.empty();
    }

    /** Returns the active phase or, failing that, the first unfinished one, or else the last. */
    private static PhaseView usual(List<PhaseView> phases) {
        return phases.stream()
                .filter(PhaseView::isActive)
                .findFirst()
                .or(() -> phases.stream()
                        .filter(phase -> phase.done() < phase.steps().size())
                        .findFirst())
                .orElseGet(() -> phases.get(phases.size() - 1));
    }

    private static Optional<Question> question(Run run, StepReport at) {
        if (at.findRequest(run.state())
                .filter(request -> request.need() == OperatorRequest.Need.CONFIRMATION)
                .filter(request -> !at.planned().apply().waitsForOperator())
                .isPresent()) {
            return Optional.of(new Question(
                    at.planned().id().value(),
                    "Are these nodes deleted, with their data?",
                    "Convoy sees only whether their ports are closed."));
        }
        boolean back = run.state().currentDirection() == RunState.Direction.BACK;
        Optional<Step> step = run.state().currentDirection().selectStep(at.planned());
        return step.filter(Step::waitsForOperator)
                // Keep the question during each poll too, or the form would vanish while the operator is typing.
                .filter(asking -> run.state().isDriven())
                .map(asking -> new Question(
                        at.planned().id().value(),
                        at.planned().title(),
                        back ? at.planned().undo().why() : at.planned().why()));
    }

    public Look look() {
        return Look.ofRun(run.state().word());
    }

    public List<StepRow> steps() {
        return shown.steps().stream().map(StepRow::new).toList();
    }
}
