package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.applications.ApplicationQuestion;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.StepContext;
import java.util.List;

/**
 * An application that the operator should look at.
 *
 * @param objections empty if its progress is late, but not yet overdue
 */
record ApplicationTrouble(ApplicationStatus status, List<StepObjection> objections) {

    Condition toCondition() {
        String subject = "application:" + status.application();
        if (objections.isEmpty()) {
            return RunCode.APPLICATION_UNCONFIRMED
                    .toCondition(subject, describe())
                    .withCertainty(Condition.Certainty.POSSIBLE);
        }
        boolean isStalled = objections.stream()
                .anyMatch(objection -> objection.name().startsWith(ApplicationProgress.OBJECTION_TYPE + ":"));
        return (isStalled ? KafkaCode.APPLICATION_STALLED : KafkaCode.APPLICATION_HELD_UP)
                .toCondition(subject, describe());
    }

    /** Returns one line with the cause and the safest command. */
    String toInstruction(StepContext context) {
        String command = status.goBackRefusal().isEmpty()
                        && status.question()
                                .flatMap(ApplicationQuestion::answer)
                                .isPresent()
                ? "To send it back: convoy answer " + context.cluster().name() + " --application "
                        + status.application() + " --go-back"
                : String.join(" ", StepObjections.listCommands(context, objections));
        return (describe() + ". " + command).strip();
    }

    private String describe() {
        return status.application() + ": "
                + (objections.isEmpty() ? status.detail() : "Waits for " + LastRecords.describe(objections));
    }
}
