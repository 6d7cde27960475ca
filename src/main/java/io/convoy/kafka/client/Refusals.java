package io.convoy.kafka.client;

import java.util.Optional;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SslAuthenticationException;

/**
 * Translates Kafka client errors into exceptions that name the inventory settings involved. The messages never contain
 * a secret.
 */
final class Refusals {

    private final KafkaConnection way;
    private final Runnable letGo;

    /**
     * Creates a translator for one connection.
     *
     * @param evictConnection is run after an authentication failure, so that the next connection reads its secrets
     *     again
     */
    Refusals(KafkaConnection way, Runnable letGo) {
        this.way = way;
        this.letGo = letGo;
    }

    UnreachableKafkaException of(String doing, Throwable cause) {
        if (cause instanceof AuthenticationException) {
            letGo.run();
            return new NotLetInException(notLetIn(cause));
        }
        return cause instanceof AuthorizationException
                ? new NotLetInException(forbidden(doing, cause))
                : new UnreachableKafkaException("Kafka reported an error while " + doing, cause);
    }

    /** Returns the phrase that a timeout message appends to name the bootstrap servers. */
    String asked() {
        return "asked at " + way.asked();
    }

    private String notLetIn(Throwable cause) {
        return cause instanceof SslAuthenticationException
                ? "TLS with " + way.bootstrap() + " failed: " + root(cause) + ". Convoy used "
                        + way.named("trustStore", way.security().trustStore().map(store -> store.file())) + " and "
                        + way.named("keyStore", way.security().keyStore().map(store -> store.file()))
                        + "; correct them, or the names in the brokers' certificates"
                : "Kafka refused the login of " + way.named("credentials", way.credentials()) + " by "
                        + way.asked()
                        + way.security().mechanism().map(it -> " with " + it).orElse("") + ": "
                        + cause.getMessage();
    }

    private String forbidden(String doing, Throwable cause) {
        return "Kafka does not allow " + doing + " to the user of " + way.named("credentials", way.credentials()) + ": "
                + cause.getMessage() + " Add an ACL that allows it";
    }

    private static String root(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return Optional.ofNullable(root.getMessage()).orElse(root.getClass().getSimpleName());
    }
}
