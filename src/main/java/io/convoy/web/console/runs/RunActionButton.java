package io.convoy.web.console.runs;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.migration.execution.store.RunReport.StepStatus;
import io.convoy.migration.plan.model.PlannedStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An action that an operator can take on a run.
 *
 * @param word the action's name in the URL
 * @param title the label; it names the cluster, so that the operator does not confuse two pages
 * @param consequences what the action does, one sentence per line
 * @param steps the steps that a rollback would undo, in that order; empty for other actions
 */
record RunActionButton(
        String word,
        String title,
        Permission permission,
        boolean dangerous,
        List<String> consequences,
        List<String> steps) {

    private static final int MAX_STEPS_SHOWN = 30;

    /** Returns the actions that the run's state allows. */
    static List<RunActionButton> listAvailable(RunReport report) {
        if (!(report.run().state() instanceof RunState.Active state)) {
            return List.of();
        }
        String cluster = report.run().cluster().value();
        return Stream.of(
                        pauseButton(cluster, state),
                        resumeButton(cluster, state),
                        retryButton(cluster, state),
                        rollbackButton(cluster, report, state))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<RunActionButton> pauseButton(String cluster, RunState.Active state) {
        return Optional.of(new RunActionButton(
                        "pause",
                        "Pause " + cluster,
                        Permission.MOVE_STOP,
                        false,
                        List.of(
                                "The run stops at its next safe point; nothing is undone.",
                                "What the cluster itself is doing, such as copying data, continues.",
                                "It keeps its place in the limits, so others may have to wait for it."),
                        List.of()))
                .filter(button -> state.isDriven() || state instanceof RunState.NeedsAttention);
    }

    private static Optional<RunActionButton> resumeButton(String cluster, RunState.Active state) {
        return Optional.of(new RunActionButton(
                        "resume",
                        "Resume " + cluster,
                        Permission.MOVE_START,
                        false,
                        List.of("The run continues at the step where it was paused."),
                        List.of()))
                .filter(button -> state instanceof RunState.Paused);
    }

    private static Optional<RunActionButton> retryButton(String cluster, RunState.Active state) {
        return Optional.of(new RunActionButton(
                        "retry",
                        "Retry the step of " + cluster,
                        Permission.MOVE_RETRY,
                        false,
                        List.of(
                                "The same step begins again, and continues with what is already done on the cluster.",
                                "If the cluster was changed outside Convoy, you accept it as it is now."),
                        List.of()))
                .filter(button -> state instanceof RunState.NeedsAttention);
    }

    private static Optional<RunActionButton> rollbackButton(String cluster, RunReport report, RunState.Active state) {
        if (!report.canRollBack() || state.direction() == RunState.Direction.BACK) {
            return Optional.empty();
        }
        List<PlannedStep> stepsToUndo = new ArrayList<>(report.steps().stream()
                .filter(step -> step.status() != StepStatus.PENDING)
                .map(StepReport::planned)
                .filter(step -> step.undo().step().isPresent())
                .toList());
        Collections.reverse(stepsToUndo);
        Duration expectedDuration =
                stepsToUndo.stream().map(PlannedStep::expected).reduce(Duration.ZERO, Duration::plus);
        return Optional.of(new RunActionButton(
                "rollback",
                "Roll back " + cluster,
                Permission.MOVE_UNDO,
                true,
                List.of(
                        "Undoes " + Plurals.format(stepsToUndo.size(), "step") + ", the last one first; about "
                                + DurationText.format(expectedDuration) + " if undoing takes as long as doing.",
                        "Clients keep working on the old nodes."),
                stepsToUndo.stream()
                        .limit(MAX_STEPS_SHOWN)
                        .map(PlannedStep::title)
                        .toList()));
    }
}
