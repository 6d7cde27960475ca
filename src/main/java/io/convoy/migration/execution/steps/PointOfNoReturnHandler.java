package io.convoy.migration.execution.steps;

import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Waits for an operator to confirm that the run may pass its point of no return, after which it cannot be rolled back.
 */
@Singleton
class PointOfNoReturnHandler implements StatelessHandler<GeneralStep.PointOfNoReturn> {

    @Override
    public Outcome advance(GeneralStep.PointOfNoReturn step, StepContext context) {
        List<String> briefing = GateBriefing.find(context.notes(), context.step())
                .map(GateBriefing::lines)
                .orElse(List.of());
        return context.confirmation()
                .<Outcome>map(
                        answer -> new Outcome.Done(Stream.concat(Stream.of("Passed: " + answer), briefing.stream())
                                .toList()))
                .orElseGet(() -> new Outcome.Blocked(
                        RunCode.POINT_OF_NO_RETURN,
                        "Waits to be confirmed as the point of no return: " + step.statement()
                                + briefing.stream()
                                        .map(line -> " " + line + ".")
                                        .collect(Collectors.joining()),
                        GateHandler.POLL_INTERVAL));
    }
}
