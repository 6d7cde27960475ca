package io.convoy.migration.execution.replan;

import io.convoy.common.base.StepId;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RollbackPolicy;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.document.StepDescriptions;
import io.convoy.migration.plan.model.FollowUpPlans;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Compares the steps of a run's plan with those of an amendment, by their ids. */
final class StepChanges {

    private final AmendmentDraft draft;
    private final Map<StepId, PlannedStep> before = new LinkedHashMap<>();
    private final Map<StepId, PlannedStep> after = new LinkedHashMap<>();

    StepChanges(AmendmentDraft draft) {
        this.draft = draft;
        draft.base().plan().steps().forEach(step -> before.put(step.id(), step));
        draft.amended().plan().steps().forEach(step -> after.put(step.id(), step));
    }

    List<String> describeSteps() {
        List<String> lines = new ArrayList<>();
        after.forEach((id, step) -> {
            PlannedStep old = before.get(id);
            if (!draft.adopted().contains(id) && (old == null || !old.apply().equals(step.apply()))) {
                lines.add((old == null ? "Adds " : "Changes ") + id + ": " + describe(step.apply()));
            }
        });
        before.values().stream()
                .filter(step -> !after.containsKey(step.id()))
                .forEach(step -> lines.add("Removes " + step.id() + ": " + step.title()));
        return lines;
    }

    List<String> describeRollback() {
        Position base = draft.base();
        if (!RollbackPolicy.canRollBack(base.plan(), RunState.inProgressAt(base.step(), base.direction()))) {
            return List.of(
                    FollowUpPlans.isFollowUp(base.plan())
                            ? FollowUpPlans.NO_ROLLBACK
                            : "The run is past its point of no return.");
        }
        List<String> lines = new ArrayList<>();
        after.forEach((id, step) -> step.undo()
                .step()
                .filter(undo ->
                        !before.containsKey(id) || !before.get(id).undo().equals(step.undo()))
                .ifPresent(undo -> lines.add(0, "Undo of " + id + ": " + describe(undo))));
        return lines.isEmpty() ? List.of("The rollback stays as it is.") : lines;
    }

    private static String describe(Step step) {
        return StepDescriptions.describeResult(step).replace("`", "");
    }

    Duration estimateExtraWork() {
        return sumRemaining(draft.amended()).minus(sumRemaining(draft.base()));
    }

    /** Lists the first step that the amendment changes, removes or precedes, and all that follow it. */
    List<StepId> listHeldSteps() {
        List<PlannedStep> planned = listRemaining(draft.base());
        List<PlannedStep> amended = listRemaining(draft.amended());
        int same = 0;
        while (same < Math.min(planned.size(), amended.size()) && isUnaffected(planned.get(same), amended.get(same))) {
            same++;
        }
        // The last step waits in any case, because the end of the run would discard the amendment.
        return planned.stream()
                .skip(Math.min(same, planned.size() - 1))
                .map(PlannedStep::id)
                .toList();
    }

    private boolean isUnaffected(PlannedStep planned, PlannedStep amended) {
        Optional<Step> action = draft.base().direction().selectStep(planned);
        return planned.id().equals(amended.id())
                && action.equals(draft.base().direction().selectStep(amended))
                && action.filter(PointOfNoReturn.class::isInstance).isEmpty();
    }

    private static Duration sumRemaining(Position position) {
        return listRemaining(position).stream().map(PlannedStep::expected).reduce(Duration.ZERO, Duration::plus);
    }

    private static List<PlannedStep> listRemaining(Position position) {
        List<PlannedStep> steps = position.plan().steps();
        return position.direction() == RunState.Direction.FORWARD
                ? steps.subList(position.step(), steps.size())
                : IntStream.rangeClosed(0, position.step())
                        .mapToObj(back -> steps.get(position.step() - back))
                        .toList();
    }
}
