package io.convoy.simulation.search;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Names steps without their numbers, so that a scenario stays valid when the plan gets shorter or longer: {@code cutover},
 * {@code cutover#2} for the second such step, and {@code undo-cutover}.
 */
final class StepNames {

    private StepNames() {}

    static String nameOf(Position position) {
        List<PlannedStep> steps = position.plan().steps();
        String word = steps.get(position.step()).id().word();
        long earlier = steps.stream()
                .limit(position.step())
                .filter(step ->
                        step.id().value().endsWith(word) && step.id().word().equals(word))
                .count();
        return prefixOf(position) + word + (earlier == 0 ? "" : "#" + (earlier + 1));
    }

    static String prefixOf(Position position) {
        return position.direction() == Direction.BACK ? "undo-" : "";
    }

    /** Lists the positions at which a run executes something in this direction. */
    static Stream<Position> listPositions(ChangePlan plan, Direction direction) {
        return IntStream.range(0, plan.steps().size())
                .mapToObj(step -> new Position(plan, step, direction))
                .filter(position -> position.findCurrentStep().isPresent());
    }
}
