package io.convoy.migration.execution.runner;

import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.ClientGate;
import java.util.List;

/** Marks the request to start stopped clients, so that every view can put it first. */
final class ClientStart {

    private ClientStart() {}

    static List<Condition> markRequests(List<Condition> conditions, ClaimedStep claimedStep) {
        return conditions.stream()
                .map(condition ->
                        asksForStart(condition, claimedStep) ? condition.withConcern(Concern.CLIENTS) : condition)
                .toList();
    }

    private static boolean asksForStart(Condition condition, ClaimedStep claimedStep) {
        if (condition.hasCode(RunCode.APPLICATIONS_AWAITED)) {
            return ApplicationStatus.listAll(claimedStep.notes()).stream()
                    .flatMap(status -> status.findOpenQuestion().stream())
                    .anyMatch(question -> question.action() == ClientGate.Action.START);
        }
        return condition.hasCode(RunCode.ANSWER_AWAITED)
                && (Position.of(claimedStep.run(), claimedStep.plan())
                                .findClientGate()
                                .filter(gate -> gate.action() == ClientGate.Action.START)
                                .isPresent()
                        || DowntimeCancellation.of(claimedStep)
                                .filter(DowntimeCancellation::isReturning)
                                .isPresent());
    }
}
