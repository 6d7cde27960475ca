package io.convoy.engine.kafka.cutover;

import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.LeaveClients;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Samples the clients of a shared cluster before each call of its cutover webhook. The step after the webhook,
 * {@link LeaveClients}, recognises a restarted client by comparing it with the first sample, so that sample must be
 * taken before the webhook restarts any client. If the clients cannot be read, the poll fails without a call.
 */
@Singleton
public final class WebhookClientSampler implements StepPrecondition {

    private final LeaveClientsHandler cutoverHandler;

    WebhookClientSampler(LeaveClientsHandler cutoverHandler) {
        this.cutoverHandler = cutoverHandler;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        // The first sample is stored with the outcome of its poll. Calling the webhook only in the next poll keeps
        // a crash from losing the sample after the clients have restarted.
        boolean isFirstSample = ClientWatch.find(context.notes()).isEmpty();
        cutoverHandler.observeClients(
                position.laterSteps(LeaveClients.class).findFirst().orElseThrow(), context);
        return isFirstSample
                ? Optional.of(Outcome.waiting("The running clients have been recorded", Duration.ZERO))
                : Optional.empty();
    }
}
