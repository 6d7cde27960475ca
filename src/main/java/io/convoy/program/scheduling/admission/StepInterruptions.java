package io.convoy.program.scheduling.admission;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.admission.StepAdmission;
import io.convoy.program.rules.admission.WithholdReason;

/** Tells the runner why the program withholds a step, and who may read that. */
final class StepInterruptions {

    private StepInterruptions() {}

    static Interruption toInterruption(WithholdReason reason) {
        String text = reason.description();
        if (reason instanceof WithholdReason.Held held) {
            HoldScope scope = held.hold().scope();
            ScheduleCode code = scope.belongsToCheck() ? ScheduleCode.HEALTH_CHECK_FAILING : ScheduleCode.HELD;
            return new Interruption(
                    StepAdmission.causeOf(reason),
                    code.toCondition(scope.value(), text)
                            .withAudience(
                                    scope.cluster().isPresent()
                                            ? Condition.Audience.CLUSTER
                                            : Condition.Audience.FLEET));
        }
        if (reason instanceof WithholdReason.Closed) {
            return new Interruption(
                    StepAdmission.causeOf(reason),
                    ScheduleCode.WINDOW_CLOSED
                            .toCondition(text)
                            .withEffect(reason.releaseTime().isPresent() ? Effect.WAIT : Effect.NEED_PERSON));
        }
        if (reason instanceof WithholdReason.AgreedCutoverAhead) {
            return new Interruption(StepAdmission.causeOf(reason), ScheduleCode.CUTOVER_DATE_AHEAD.toCondition(text));
        }
        if (reason instanceof WithholdReason.AtLimit) {
            return new Interruption(
                    InterruptionCause.PREREQUISITE,
                    ScheduleCode.LIMIT_REACHED.toCondition(text).withAudience(Condition.Audience.FLEET));
        }
        if (reason instanceof WithholdReason.OverLimit) {
            return new Interruption(
                    InterruptionCause.PREREQUISITE,
                    ScheduleCode.LIMIT_REACHED.toCondition(text).withEffect(Effect.NEED_PERSON));
        }
        throw new IllegalArgumentException("StepAdmission does not give the reason " + reason.kind());
    }
}
