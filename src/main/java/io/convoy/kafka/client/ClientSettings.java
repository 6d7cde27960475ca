package io.convoy.kafka.client;

import io.convoy.base.SecretReference;
import io.convoy.inventory.discovery.CredentialsPolicy;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaSecurity;
import io.convoy.inventory.model.KafkaSecurity.Mechanism;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;

/**
 * Builds the connection and security properties of a Kafka client. Secrets are read again for each client and are not
 * cached.
 */
public final class ClientSettings {

    private static final String SECURITY_PACKAGE = "org.apache.kafka.common.security.";

    private final Map<String, String> environment;

    /**
     * Creates the builder of client properties.
     *
     * @param environment the variables in which {@code env:} references are looked up
     */
    public ClientSettings(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Returns the Kafka client properties for the connection.
     *
     * @throws KafkaAccessException if a secret cannot be read or a store cannot be opened
     */
    public Map<String, Object> buildProperties(KafkaConnection connection) {
        KafkaSecurity security = connection.security();
        Map<String, Object> settings = new HashMap<>();
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, connection.bootstrap());
        settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, KafkaConnections.CLIENT_ID);
        settings.put(
                CommonClientConfigs.SECURITY_PROTOCOL_CONFIG,
                security.protocol().name());
        security.mechanism().ifPresent(mechanism -> {
            settings.put(SaslConfigs.SASL_MECHANISM, mechanism.toString());
            settings.put(SaslConfigs.SASL_JAAS_CONFIG, buildJaasConfig(connection, mechanism));
        });
        KeyStoreChecker storeChecker =
                new KeyStoreChecker(connection, (key, reference) -> readSecret(connection, key, reference));
        security.trustStore().ifPresent(store -> {
            KeyStoreChecker.CheckedStore trustStore = storeChecker.checkStore("trustStore", store);
            settings.put(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG, store.path());
            settings.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, trustStore.type());
            trustStore
                    .password()
                    .ifPresent(password -> settings.put(SslConfigs.SSL_TRUSTSTORE_PASSWORD_CONFIG, password));
        });
        security.keyStore().ifPresent(store -> {
            KeyStoreChecker.CheckedStore keyStore = storeChecker.checkStore("keyStore", store);
            settings.put(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG, store.path());
            settings.put(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG, keyStore.type());
            keyStore.password().ifPresent(password -> settings.putAll(keyPasswords(keyStore, password)));
        });
        return settings;
    }

    /**
     * Returns the password properties for a key store. A PEM file has no store password, but the key in it may have
     * one.
     */
    private static Map<String, Object> keyPasswords(KeyStoreChecker.CheckedStore keyStore, String password) {
        return keyStore.isPem()
                ? Map.of(SslConfigs.SSL_KEY_PASSWORD_CONFIG, password)
                : Map.of(
                        SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG,
                        password,
                        SslConfigs.SSL_KEY_PASSWORD_CONFIG,
                        password);
    }

    /**
     * Builds {@code sasl.jaas.config} from the connection's {@code user:password} secret.
     *
     * @throws KafkaAccessException if the secret is missing or malformed, or if Convoy's credentials policy does not
     *     allow sending it to one of the bootstrap hosts
     */
    private String buildJaasConfig(KafkaConnection connection, Mechanism mechanism) {
        SecretReference reference = connection.credentials().orElseThrow(() -> missingCredentials(connection));
        CredentialsPolicy policy = CredentialsPolicy.fromConfig();
        Arrays.stream(connection.bootstrap().split(","))
                .flatMap(address -> policy.findObjection(Endpoint.parse(address).host()).stream())
                .findFirst()
                .ifPresent(objection -> {
                    throw new KafkaAccessException(objection);
                });
        String login = readSecret(connection, "credentials", reference);
        int colon = login.indexOf(':');
        if (colon < 1) {
            throw new KafkaAccessException(connection.describeSetting("credentials", Optional.of(reference))
                    + " is not of the form user:password");
        }
        return formatJaasConfig(mechanism, escape(login.substring(0, colon)), escape(login.substring(colon + 1)));
    }

    private static KafkaAccessException missingCredentials(KafkaConnection connection) {
        return new KafkaAccessException(connection.section() + ".securityProtocol needs a login, but "
                + connection.section() + ".credentials is not set");
    }

    /** Formats a login as the value of Kafka's {@code sasl.jaas.config}. */
    public static String formatJaasConfig(Mechanism mechanism, String user, String password) {
        String module = mechanism == Mechanism.PLAIN ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return SECURITY_PACKAGE + module + " required username=\"" + user + "\" password=\"" + password + "\";";
    }

    private static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    private String readSecret(KafkaConnection connection, String key, SecretReference reference) {
        try {
            return reference.read(environment);
        } catch (IllegalStateException e) {
            throw new KafkaAccessException(
                    connection.describeSetting(key, Optional.of(reference)) + " cannot be used: " + e.getMessage());
        }
    }
}
