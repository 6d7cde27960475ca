package io.convoy.engine.kafka.connection;

import java.util.Optional;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownServerException;

/** Thrown when a Kafka cluster does not respond, or responds that it cannot perform a request now. */
public class UnreachableKafkaException extends RuntimeException {

    public UnreachableKafkaException(String message) {
        super(message);
    }

    public UnreachableKafkaException(String message, Throwable cause) {
        super(message + ": " + cause.getMessage(), cause);
    }

    /**
     * Returns the reason to show in a plan that had to be made without reading the cluster: the result of {@code
     * findOperatorMessage()} if there is one, or else the exception's message.
     */
    public Optional<String> describeFailure() {
        return findOperatorMessage().or(() -> Optional.ofNullable(getMessage()));
    }

    /**
     * Returns what an operator must fix before a retry can succeed; empty if the failure may be transient. The text
     * does not change when the same failure repeats.
     */
    public Optional<String> findOperatorMessage() {
        return Optional.empty();
    }

    /**
     * Returns whether the cluster accepts the login, but refuses or does not know this call. Callers then go on without the
     * answer, so a broker's unexpected error, which may be transient, does not count.
     */
    public boolean isRefusalOfCall() {
        return isRefusal() && !(getCause() instanceof UnknownServerException);
    }

    /** Returns whether the cluster has answered, and would refuse the request again. */
    public boolean isRefusal() {
        return this instanceof KafkaAccessException
                || (getCause() instanceof ApiException && !(getCause() instanceof RetriableException));
    }
}
