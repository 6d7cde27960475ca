package io.convoy.engine.kafka.cutover;

import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.LeaveClients;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * Samples the clients while a cutover rests, because brokers forget a request after an hour. With a cutover webhook, the
 * applications' quiet times pass in the webhook's step, which rests outside the windows.
 */
@Singleton
final class RestingCutoverWatcher implements RunWatcher {

    private static final Duration INTERVAL = Duration.ofMinutes(10);

    private final LeaveClientsHandler cutoverHandler;

    RestingCutoverWatcher(LeaveClientsHandler cutoverHandler) {
        this.cutoverHandler = cutoverHandler;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        if (position.direction() == RunState.Direction.FORWARD
                && position.findClientGate().isPresent()) {
            position.remainingSteps(LeaveClients.class)
                    .findFirst()
                    .filter(cutover -> isSampleDue(context))
                    .ifPresent(cutover -> cutoverHandler.observeClients(cutover, context));
        }
        return Optional.empty();
    }

    private static boolean isSampleDue(StepContext context) {
        return ClientWatch.find(context.notes())
                .filter(watch -> watch.times().polled().plus(INTERVAL).isBefore(context.now()))
                .isPresent();
    }
}
