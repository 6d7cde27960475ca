package io.convoy.migration.execution.amendment;

import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.StartPermission;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.execution.store.AmendmentStore;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Withholds the steps that a pending amendment affects. Earlier steps continue, and so does a client downtime. */
@Singleton
class AmendmentHold implements StartPermission {

    private final AmendmentStore amendments;

    AmendmentHold(AmendmentStore amendments) {
        this.amendments = amendments;
    }

    @Override
    public Optional<Interruption> findInterruption(Run run, UpcomingStep step, Instant now) {
        return step.isInItsMidst()
                ? Optional.empty()
                : amendments
                        .findPending(run.id())
                        .filter(amendment -> amendment.holds(step.planned().id(), step.direction()))
                        .map(amendment -> new Interruption(
                                InterruptionCause.PREREQUISITE,
                                ScheduleCode.AMENDMENT_PENDING.toCondition(amendment.describeWait())));
    }

    @Override
    public Duration estimateP90(Duration expected) {
        return Duration.ZERO;
    }
}
