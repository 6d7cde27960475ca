package io.convoy.engine.kafka.cutover;

import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.LeaveClients;
import jakarta.inject.Singleton;

/**
 * Samples the clients while a cutover rests, because brokers forget a request after an hour. With a cutover webhook, the
 * applications' quiet times pass in the webhook's step, which rests outside the windows.
 */
@Singleton
public final class RestingCutoverWatcher implements RunWatcher {

    private final LeaveClientsHandler cutoverHandler;

    RestingCutoverWatcher(LeaveClientsHandler cutoverHandler) {
        this.cutoverHandler = cutoverHandler;
    }

    @Override
    public boolean hasWork(Position position, StepContext context) {
        return ClientWatch.find(context.notes()).isPresent();
    }

    @Override
    public void read(Position position, StepContext context) {
        cutoverHandler.observeClients(
                position.remainingSteps(LeaveClients.class).findFirst().orElseThrow(), context);
    }
}
