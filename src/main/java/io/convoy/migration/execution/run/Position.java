package io.convoy.migration.execution.run;

import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.RunState.Active;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.ClientGate;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The position of a migration run in its plan. Each planned step pairs an action ({@code apply}) with the step that
 * undoes it, if any.
 *
 * @param step the index of the current or next step
 * @param direction whether the run is executing its steps or rolling them back
 */
public record Position(ChangePlan plan, int step, Direction direction) {

    public static Position of(Run run, ChangePlan plan) {
        if (run.state() instanceof Active state) {
            return new Position(plan, state.step(), state.direction());
        }
        return new Position(plan, 0, Direction.FORWARD);
    }

    public boolean isSameAs(Position other) {
        return step == other.step && direction == other.direction;
    }

    /** Returns whether the move may have got to the step with this index. Without a complete record, it may have been anywhere. */
    public boolean mayHaveReached(int index, RunNotes notes) {
        return index <= step || !notes.isComplete();
    }

    /** Returns whether the move may have got beyond such a step. */
    public boolean mayHavePassed(Predicate<Step> selection, RunNotes notes) {
        return IntStream.range(0, plan.steps().size())
                .anyMatch(index -> selection.test(plan.steps().get(index).apply()) && mayHaveReached(index + 1, notes));
    }

    /** Returns the current step, or its undo during a rollback; empty if it has none. */
    public Optional<Step> findCurrentStep() {
        return direction.selectStep(plan.steps().get(step));
    }

    /** Returns the current step, or its undo during a rollback, to a check whose row selects only steps of this type. */
    public <S extends Step> S getCurrentStep(Class<S> type) {
        return type.cast(findCurrentStep().orElseThrow());
    }

    /** Returns the client gate that the current step, or its undo during a rollback, is. */
    public Optional<ClientGate> findClientGate() {
        return direction.selectClientGate(plan.steps().get(step));
    }

    /** Returns the steps that are done and have not been undone. */
    public List<Step> completedSteps() {
        return plan.steps().subList(0, step).stream().map(PlannedStep::apply).toList();
    }

    /** Returns the steps that may be taking effect now: the current step and, during a rollback, its undo step. */
    public List<Step> currentSteps() {
        PlannedStep plannedStep = plan.steps().get(step);
        Stream<Step> undo = direction == Direction.BACK ? plannedStep.undo().step().stream() : Stream.empty();
        return Stream.concat(Stream.of(plannedStep.apply()), undo).toList();
    }

    /** Returns the undo steps of the steps that the rollback has passed, in rollback order. */
    public List<Step> undoneSteps() {
        if (direction == Direction.FORWARD) {
            return List.of();
        }
        List<PlannedStep> passedSteps =
                new ArrayList<>(plan.steps().subList(step + 1, plan.steps().size()));
        Collections.reverse(passedSteps);
        return passedSteps.stream()
                .flatMap(plannedStep -> plannedStep.undo().step().stream())
                .toList();
    }

    /** Returns the steps of one type that are done and have not been undone. */
    public <S extends Step> Stream<S> completedSteps(Class<S> type) {
        return filterByType(type, completedSteps());
    }

    /** Returns the steps of one type that are done or may be taking effect now. */
    public <S extends Step> Stream<S> startedSteps(Class<S> type) {
        return Stream.concat(completedSteps(type), currentSteps(type));
    }

    public <S extends Step> Stream<S> currentSteps(Class<S> type) {
        return filterByType(type, currentSteps());
    }

    public <S extends Step> Stream<S> undoneSteps(Class<S> type) {
        return filterByType(type, undoneSteps());
    }

    /** Returns the steps of one type that follow the current step in the plan. */
    public <S extends Step> Stream<S> laterSteps(Class<S> type) {
        return stepsFrom(step + 1, type);
    }

    /** Returns the steps of one type among the current step and those that follow it in the plan. */
    public <S extends Step> Stream<S> remainingSteps(Class<S> type) {
        return stepsFrom(step, type);
    }

    public <S extends Step> Stream<S> allSteps(Class<S> type) {
        return stepsFrom(0, type);
    }

    private <S extends Step> Stream<S> stepsFrom(int first, Class<S> type) {
        return filterByType(
                type, plan.steps().stream().skip(first).map(PlannedStep::apply).toList());
    }

    private static <S extends Step> Stream<S> filterByType(Class<S> type, List<Step> steps) {
        return steps.stream().filter(type::isInstance).map(type::cast);
    }
}
