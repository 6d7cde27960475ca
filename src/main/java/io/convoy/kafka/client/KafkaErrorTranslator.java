package io.convoy.kafka.client;

import java.util.Optional;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SslAuthenticationException;

/**
 * Translates Kafka client errors into exceptions that name the inventory settings involved. The messages never contain
 * a secret.
 */
final class KafkaErrorTranslator {

    private final KafkaConnection connection;
    private final Runnable evictConnection;

    /**
     * Creates a translator for one connection.
     *
     * @param evictConnection is run after an authentication failure, so that the next connection reads its secrets
     *     again
     */
    KafkaErrorTranslator(KafkaConnection connection, Runnable evictConnection) {
        this.connection = connection;
        this.evictConnection = evictConnection;
    }

    UnreachableKafkaException translate(String action, Throwable cause) {
        if (cause instanceof AuthenticationException) {
            evictConnection.run();
            return new KafkaAccessException(describeAuthenticationFailure(cause));
        }
        return cause instanceof AuthorizationException
                ? new KafkaAccessException(describeAuthorizationFailure(action, cause))
                : new UnreachableKafkaException("Kafka reported an error while " + action, cause);
    }

    String describeEndpoint() {
        return "asked at " + connection.describeEndpoint();
    }

    private String describeAuthenticationFailure(Throwable cause) {
        return cause instanceof SslAuthenticationException
                ? "TLS with " + connection.bootstrap() + " failed: " + rootCauseMessage(cause) + ". Convoy used "
                        + connection.describeSetting(
                                "trustStore", connection.security().trustStore().map(store -> store.file()))
                        + " and "
                        + connection.describeSetting(
                                "keyStore", connection.security().keyStore().map(store -> store.file()))
                        + "; correct them, or the names in the brokers' certificates"
                : "Kafka refused the login of " + connection.describeSetting("credentials", connection.credentials())
                        + " by "
                        + connection.describeEndpoint()
                        + connection
                                .security()
                                .mechanism()
                                .map(mechanism -> " with " + mechanism)
                                .orElse("") + ": "
                        + cause.getMessage();
    }

    private String describeAuthorizationFailure(String action, Throwable cause) {
        return "Kafka does not allow " + action + " to the user of "
                + connection.describeSetting("credentials", connection.credentials()) + ": " + cause.getMessage()
                + " Add an ACL that allows it";
    }

    private static String rootCauseMessage(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return Optional.ofNullable(root.getMessage()).orElse(root.getClass().getSimpleName());
    }
}
