package io.convoy.reporting.notification.watch;

import io.convoy.common.base.StepId;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.Amendment;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Describes why a run cannot continue until a person acts.
 *
 * @param reason the first line of the run's status text; later lines are omitted because they quote external systems
 * @param question the plan's question if {@code need} is {@code ANSWER}, and otherwise empty; it mentions no other
 *     cluster
 */
public record RunWait(Need need, StepId step, RunState.Direction direction, String reason, String question) {

    /** What the person has to do. */
    public enum Need {
        ANSWER,
        ACTION,
        REPAIR
    }

    /**
     * Returns what the run needs from a person, if anything. A run that is on hold or whose last poll failed still
     * counts as waiting, because its step's request to the person stays open. A paused run does not count as waiting.
     */
    public static Optional<RunWait> find(RunState state, List<RunReport.StepReport> steps) {
        if (!(state instanceof RunState.Active active)
                || state instanceof RunState.Paused
                || active.step() >= steps.size()) {
            return Optional.empty();
        }
        RunReport.StepReport report = steps.get(active.step());
        StepId id = report.planned().id();
        RunState.Direction direction = active.direction();
        if (state instanceof RunState.NeedsAttention) {
            return Optional.of(new RunWait(Need.REPAIR, id, direction, firstLine(state.reason()), ""));
        }
        Optional<String> question = direction
                .selectStep(report.planned())
                .filter(step -> report.isAsking(direction))
                .map(step -> describeQuestion(step, report.planned()));
        return report.attempts().stream()
                .filter(attempt -> attempt.direction() == direction && attempt.isOpen())
                .flatMap(attempt -> attempt.progress().stream())
                .filter(progress ->
                        question.isPresent() || (progress.request().isPresent() && !report.hasUnreadAnswer()))
                .findFirst()
                .map(progress -> new RunWait(
                        question.isPresent() ? Need.ANSWER : Need.ACTION,
                        id,
                        direction,
                        firstLine(question.isPresent() ? progress.detail() : describeTask(progress)),
                        question.orElse("")));
    }

    /** Announces an amendment at once, so that it can be approved before the run has to wait for it. */
    static RunWait of(Amendment amendment) {
        return new RunWait(
                Need.ACTION,
                amendment.proposal().heldSteps().get(0),
                amendment.proposal().direction(),
                firstLine(amendment.describeWait()),
                "");
    }

    /** Finds a watcher's warning about clients or data in a run that already waits, or rests, so that no new wait announces it. */
    static Optional<RunWait> findWarning(Run run, Supplier<List<RunReport.StepReport>> steps) {
        RunConditions conditions = run.conditions();
        boolean isWorking = run.state().isDriven()
                && conditions.listFrom(RunConditions.Source.ADMISSION).isEmpty()
                && conditions.listFrom(RunConditions.Source.STEP).stream()
                        .allMatch(condition -> condition.effect() == Effect.WAIT);
        if (isWorking || !(run.state() instanceof RunState.Active state)) {
            return Optional.empty();
        }
        return conditions.listFrom(RunConditions.Source.WATCHERS).stream()
                .filter(warning -> warning.effect() == Effect.WARN && warning.concern() != Concern.SCHEDULE)
                .filter(warning -> conditions.listFrom(RunConditions.Source.STEP).stream()
                        .noneMatch(own -> own.code().equals(warning.code())))
                .findFirst()
                .flatMap(warning -> steps.get().stream()
                        .skip(state.step())
                        .findFirst()
                        .map(step -> new RunWait(
                                Need.ACTION,
                                step.planned().id(),
                                state.direction(),
                                warning.title() + ". " + firstLine(warning.text()),
                                "")));
    }

    private static String describeTask(Progress progress) {
        return progress.request()
                .flatMap(OperatorRequest::title)
                .map(progress::prependDetail)
                .orElse(progress)
                .detail();
    }

    private static String describeQuestion(Step step, PlannedStep planned) {
        if (step instanceof GeneralStep.Gate gate) {
            return gate.question();
        }
        return step instanceof GeneralStep.PointOfNoReturn point
                ? "May the move continue? It cannot be undone afterwards. " + point.statement()
                : "The move waits at this step: " + planned.title() + ".";
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }
}
