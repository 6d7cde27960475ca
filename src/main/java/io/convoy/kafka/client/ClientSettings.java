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

    private static final String MODULES = "org.apache.kafka.common.security.";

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
    public Map<String, Object> of(KafkaConnection way) {
        KafkaSecurity security = way.security();
        Map<String, Object> settings = new HashMap<>();
        settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, way.bootstrap());
        settings.put(CommonClientConfigs.CLIENT_ID_CONFIG, KafkaConnections.CLIENT_ID);
        settings.put(
                CommonClientConfigs.SECURITY_PROTOCOL_CONFIG,
                security.protocol().name());
        security.mechanism().ifPresent(mechanism -> {
            settings.put(SaslConfigs.SASL_MECHANISM, mechanism.toString());
            settings.put(SaslConfigs.SASL_JAAS_CONFIG, login(way, mechanism));
        });
        StoreFiles stores = new StoreFiles(way, (key, reference) -> secret(way, key, reference));
        security.trustStore().ifPresent(store -> {
            StoreFiles.Opened trust = stores.open("trustStore", store);
            settings.put(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG, store.path());
            settings.put(SslConfigs.SSL_TRUSTSTORE_TYPE_CONFIG, trust.type());
            trust.password().ifPresent(password -> settings.put(SslConfigs.SSL_TRUSTSTORE_PASSWORD_CONFIG, password));
        });
        security.keyStore().ifPresent(store -> {
            StoreFiles.Opened keys = stores.open("keyStore", store);
            settings.put(SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG, store.path());
            settings.put(SslConfigs.SSL_KEYSTORE_TYPE_CONFIG, keys.type());
            keys.password().ifPresent(password -> settings.putAll(keyPasswords(keys, password)));
        });
        return settings;
    }

    /**
     * Returns the password properties for a key store. A PEM file has no store password, but the key in it may have
     * one.
     */
    private static Map<String, Object> keyPasswords(StoreFiles.Opened keys, String password) {
        return keys.isPem()
                ? Map.of(SslConfigs.SSL_KEY_PASSWORD_CONFIG, password)
                : Map.of(
                        SslConfigs.SSL_KEYSTORE_PASSWORD_CONFIG,
                        password,
                        SslConfigs.SSL_KEY_PASSWORD_CONFIG,
                        password);
    }

    private String login(KafkaConnection way, Mechanism mechanism) {
        SecretReference reference = way.credentials().orElseThrow(() -> notGiven(way));
        CredentialsPolicy route = CredentialsPolicy.fromConfig();
        Arrays.stream(way.bootstrap().split(","))
                .flatMap(address -> route.findObjection(Endpoint.parse(address).host()).stream())
                .findFirst()
                .ifPresent(objection -> {
                    throw new NotLetInException(objection);
                });
        String login = secret(way, "credentials", reference);
        int colon = login.indexOf(':');
        if (colon < 1) {
            throw new NotLetInException(
                    way.named("credentials", Optional.of(reference)) + " is not of the form user:password");
        }
        return jaas(mechanism, quoted(login.substring(0, colon)), quoted(login.substring(colon + 1)));
    }

    private static NotLetInException notGiven(KafkaConnection way) {
        return new NotLetInException(
                way.place() + ".securityProtocol needs a login, but " + way.place() + ".credentials is not set");
    }

    /** Formats a login as the value of Kafka's {@code sasl.jaas.config}. */
    public static String jaas(Mechanism mechanism, String user, String password) {
        String module = mechanism == Mechanism.PLAIN ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return MODULES + module + " required username=\"" + user + "\" password=\"" + password + "\";";
    }

    private static String quoted(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    private String secret(KafkaConnection way, String key, SecretReference reference) {
        try {
            return reference.read(environment);
        } catch (IllegalStateException e) {
            throw new NotLetInException(way.named(key, Optional.of(reference)) + " cannot be used: " + e.getMessage());
        }
    }
}
