package io.convoy.engine.kafka.connection;

import io.convoy.common.base.Failures;
import java.util.Optional;
import javax.security.auth.login.LoginException;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Translates Kafka client errors into exceptions that name the inventory settings involved. The messages never contain
 * a secret.
 */
final class KafkaErrorTranslator {

    private static final int MAX_REASON_LENGTH = 300;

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
                ? KafkaAccessException.ofAuthorization(describeAuthorizationFailure(action, cause))
                : new UnreachableKafkaException(
                        "Kafka reported an error while " + action
                                + (cause instanceof TimeoutException ? describeKerberosTrap() : ""),
                        cause);
    }

    /**
     * Explains why a client could not be created. With OAuth and Kerberos the client logs in at this point, so the cause is the answer of the token endpoint or the KDC.
     * Other causes are dropped, because their messages might quote a secret from the client's configuration.
     */
    static KafkaAccessException translateCreationFailure(KafkaConnection connection, KafkaException failure) {
        Optional<Throwable> loginFailure = ExceptionUtils.stream(failure)
                .filter(LoginException.class::isInstance)
                .findFirst();
        if (loginFailure.isEmpty()) {
            return new KafkaAccessException("Convoy cannot create a Kafka client from the inventory's '"
                    + connection.section() + "' for " + connection.describeEndpoint());
        }
        String issuer = connection
                .security()
                .oauth()
                .map(oauth -> "token from " + oauth.tokenUrl())
                .orElse("Kerberos ticket");
        // Java reports a login module's unchecked exception as a message that holds the whole stack trace.
        String reason = String.valueOf(loginFailure.get().getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceAll("([a-z]\\w*\\.)+[A-Z]\\w*Exception: ", "");
        return new KafkaAccessException("Convoy got no " + issuer + " for " + connection.describeLogin() + ": "
                + reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH)));
    }

    String describeEndpoint() {
        return "asked at " + connection.describeEndpoint() + describeKerberosTrap();
    }

    /** Kafka's client keeps retrying when the KDC does not know a broker, so that mistake looks like a timeout. */
    private String describeKerberosTrap() {
        return connection
                .security()
                .kerberos()
                .map(kerberos -> " (a timeout can also mean that the KDC has no principal " + kerberos.serviceName()
                        + "/HOST for a broker)")
                .orElse("");
    }

    private String describeAuthenticationFailure(Throwable cause) {
        return cause instanceof SslAuthenticationException
                ? "TLS with " + connection.bootstrap() + " failed: " + Failures.describeRootCause(cause)
                        + ". Convoy used "
                        + connection.describeSetting(
                                "trustStore", connection.security().trustStore().map(store -> store.file()))
                        + " and "
                        + connection.describeSetting(
                                "keyStore", connection.security().keyStore().map(store -> store.file()))
                        + "; correct them, or the names in the brokers' certificates"
                : "Kafka refused the login of " + connection.describeLogin()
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
                + connection.describeLogin() + ": " + cause.getMessage()
                + " Add an ACL that allows it";
    }
}
