package io.convoy.reporting.notification.watch;

import io.convoy.common.base.StepId;
import io.convoy.common.base.StoredReasons;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.gates.EarlyQuestion;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.Amendment;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.program.scheduling.triage.VisibleConditions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
        if (state instanceof RunState.NeedsAttention
                || report.attempts().stream()
                        .anyMatch(attempt -> attempt.direction() == direction
                                && attempt.isOpen()
                                && !attempt.wasInterrupted()
                                && attempt.setbacks().needsAttention())) {
            return Optional.of(new RunWait(Need.REPAIR, id, direction, firstLine(report.findReason(state)), ""));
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

    static RunWait ofEarlyQuestion(EarlyQuestion question) {
        String text = firstLine(question.describe());
        return new RunWait(Need.ANSWER, new StepId(question.step()), RunState.Direction.FORWARD, text, text);
    }

    /** Lists the warnings that may concern clients or data, except a reboot and those that the step's own wait announces. */
    static List<Condition> listWarnings(Run run, RunNotes notes, Instant now) {
        RunConditions conditions = run.conditions();
        List<Condition> announced = new ArrayList<>(conditions.listFrom(RunConditions.Source.STEP));
        boolean isWorking = run.state().isDriven()
                && conditions.listFrom(RunConditions.Source.ADMISSION).isEmpty()
                && announced.stream().allMatch(condition -> condition.effect() == Effect.WAIT);
        if (isWorking) {
            // The first warning becomes the request of a step that has none of its own.
            conditions.listFrom(RunConditions.Source.WATCHERS).stream()
                    .filter(condition -> condition.effect() == Effect.WARN)
                    .findFirst()
                    .ifPresent(announced::add);
        }
        List<Condition> reboots = NetworkStatus.listConfirmed(notes).stream()
                .filter(sighting -> sighting.mayBeReboot(now))
                .map(sighting -> sighting.fault().toCondition())
                .toList();
        return VisibleConditions.listReported(run, notes, Condition.Audience.CLUSTER).stream()
                .filter(warning -> !reboots.contains(warning))
                .filter(warning -> warning.effect() == Effect.WARN && warning.concern() != Concern.SCHEDULE)
                .filter(warning ->
                        announced.stream().noneMatch(own -> own.code().equals(warning.code())))
                .toList();
    }

    /** Returns empty if the run is at no step, or its plan cannot be read. */
    static Optional<RunWait> ofWarning(Condition warning, RunState state, List<RunReport.StepReport> steps) {
        return state instanceof RunState.Active active && active.step() < steps.size()
                ? Optional.of(new RunWait(
                        Need.ACTION,
                        steps.get(active.step()).planned().id(),
                        active.direction(),
                        warning.title() + ". " + firstLine(warning.text()),
                        ""))
                : Optional.empty();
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

    /** Tenants read the event, and an earlier release may have quoted a wider hold in the text. */
    private static String firstLine(String text) {
        return StoredReasons.redact(text.lines().findFirst().orElse(""));
    }
}
