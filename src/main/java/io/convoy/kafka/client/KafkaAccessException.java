package io.convoy.kafka.client;

import io.convoy.execution.run.RequiresOperatorAction;
import java.util.Optional;

/**
 * Thrown when Convoy cannot authenticate to a cluster or is not authorized, which only an operator can fix. The message
 * names secret references but never a secret. There is no cause, because its message might contain one.
 */
public final class KafkaAccessException extends UnreachableKafkaException implements RequiresOperatorAction {

    public KafkaAccessException(String message) {
        super(message);
    }

    @Override
    public Optional<String> findOperatorMessage() {
        return Optional.of(String.valueOf(getMessage()));
    }
}
