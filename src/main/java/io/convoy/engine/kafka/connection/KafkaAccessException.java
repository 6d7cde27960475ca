package io.convoy.engine.kafka.connection;

import io.convoy.migration.execution.run.RequiresOperatorAction;
import java.util.Optional;

/**
 * Thrown when Convoy cannot authenticate to a cluster or is not authorized, which only an operator can fix. The message
 * names secret references but never a secret. The exception has no cause, because the Kafka client's own message might
 * contain a secret.
 */
public final class KafkaAccessException extends UnreachableKafkaException implements RequiresOperatorAction {

    private final boolean isLoggedIn;

    public KafkaAccessException(String message) {
        this(message, false);
    }

    private KafkaAccessException(String message, boolean isLoggedIn) {
        super(message);
        this.isLoggedIn = isLoggedIn;
    }

    static KafkaAccessException ofAuthorization(String message) {
        return new KafkaAccessException(message, true);
    }

    @Override
    public boolean isRefusalOfCall() {
        return isLoggedIn;
    }

    @Override
    public Optional<String> findOperatorMessage() {
        return Optional.of(String.valueOf(getMessage()));
    }
}
