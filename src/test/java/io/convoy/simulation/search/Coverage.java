package io.convoy.simulation.search;

import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The steps that one or more moves have planned, and what they have reached. */
final class Coverage {

    /** One kind of step can undo several others, each in a different state of the cluster. */
    private record UndoPair(Class<?> undo, Class<?> step) {
        @Override
        public String toString() {
            return undo.getSimpleName() + " after " + step.getSimpleName();
        }
    }

    private final Set<Class<?>> plannedSteps = new HashSet<>();
    private final Set<Class<?>> steps = new HashSet<>();
    private final Set<UndoPair> plannedUndos = new HashSet<>();
    private final Set<UndoPair> undos = new HashSet<>();
    private final Set<String> objections = new HashSet<>();

    void recordPlan(ChangePlan plan) {
        plan.steps().forEach(step -> plannedSteps.add(step.apply().getClass()));
        plan.steps().stream()
                .limit(plan.outline().findPointOfNoReturn().orElse(Integer.MAX_VALUE))
                .forEach(step -> findUndo(step).ifPresent(plannedUndos::add));
    }

    void recordPoll(Position position, Attempt attempt) {
        PlannedStep step = position.plan().steps().get(position.step());
        if (position.direction() == RunState.Direction.BACK) {
            findUndo(step).ifPresent(undos::add);
        } else {
            steps.add(step.apply().getClass());
        }
        attempt.findGateClosure()
                .ifPresent(closure -> objections.add(closure.toObjection().name()));
        attempt.progress()
                .flatMap(Progress::request)
                .flatMap(OperatorRequest::objections)
                .orElse(List.of())
                .forEach(objection -> objections.add(
                        objection.name().substring(0, objection.name().indexOf(':'))));
    }

    private static Optional<UndoPair> findUndo(PlannedStep step) {
        return step.undo()
                .step()
                .map(undo -> new UndoPair(undo.getClass(), step.apply().getClass()));
    }

    void addAll(Coverage other) {
        plannedSteps.addAll(other.plannedSteps);
        steps.addAll(other.steps);
        plannedUndos.addAll(other.plannedUndos);
        undos.addAll(other.undos);
        objections.addAll(other.objections);
    }

    /** Includes the strategy's steps that no plan has had, in either direction. */
    List<String> listUnreachedSteps(Strategy strategy) {
        return Stream.concat(
                        plannedSteps.stream(), strategy.listStepTypes().stream().filter(type -> plannedUndos.stream()
                                .noneMatch(pair -> pair.undo().equals(type))))
                .filter(type -> !steps.contains(type))
                .distinct()
                .map(Class::getSimpleName)
                .sorted()
                .toList();
    }

    List<String> listUnreachedUndoSteps() {
        return plannedUndos.stream()
                .filter(pair -> !undos.contains(pair))
                .map(UndoPair::toString)
                .sorted()
                .toList();
    }

    List<String> listUnreachedObjections(Strategy strategy) {
        return strategy.listObjections().stream()
                .filter(type -> !objections.contains(type))
                .toList();
    }
}
