package io.convoy.execution.run;

import io.convoy.execution.run.RunState.Active;
import io.convoy.execution.run.RunState.Direction;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The position of a run in its plan.
 *
 * @param step the index of the current or next step
 */
public record Position(ChangePlan plan, int step, Direction direction) {

    public static Position of(Run run, ChangePlan plan) {
        if (run.state() instanceof Active at) {
            return new Position(plan, at.step(), at.direction());
        }
        return new Position(plan, 0, Direction.FORWARD);
    }

    public boolean isSameAs(Position other) {
        return step == other.step && direction == other.direction;
    }

    /** Returns the current step, or its undo during a rollback; empty if it has none. */
    public Optional<Step> findCurrentStep() {
        return direction.selectStep(plan.steps().get(step));
    }

    /** Returns the steps that are done and have not been undone. */
    public List<Step> done() {
        return plan.steps().subList(0, step).stream().map(PlannedStep::apply).toList();
    }

    /** Returns the steps that may be taking effect now: the current step and, during a rollback, its undo step. */
    public List<Step> underWay() {
        PlannedStep planned = plan.steps().get(step);
        Stream<Step> undo = direction == Direction.BACK ? planned.undo().step().stream() : Stream.empty();
        return Stream.concat(Stream.of(planned.apply()), undo).toList();
    }

    /** Returns the undo steps of the steps that the rollback has passed, in rollback order. */
    public List<Step> takenBack() {
        if (direction == Direction.FORWARD) {
            return List.of();
        }
        List<PlannedStep> passed =
                new ArrayList<>(plan.steps().subList(step + 1, plan.steps().size()));
        Collections.reverse(passed);
        return passed.stream()
                .flatMap(planned -> planned.undo().step().stream())
                .toList();
    }

    /** Returns the steps of one type that are done and have not been undone. */
    public <S extends Step> Stream<S> done(Class<S> kind) {
        return of(kind, done());
    }

    /** Returns the steps of one type that are done or may be taking effect now. */
    public <S extends Step> Stream<S> begun(Class<S> kind) {
        return Stream.concat(done(kind), underWay(kind));
    }

    public <S extends Step> Stream<S> underWay(Class<S> kind) {
        return of(kind, underWay());
    }

    public <S extends Step> Stream<S> takenBack(Class<S> kind) {
        return of(kind, takenBack());
    }

    private static <S extends Step> Stream<S> of(Class<S> kind, List<Step> steps) {
        return steps.stream().filter(kind::isInstance).map(kind::cast);
    }
}
