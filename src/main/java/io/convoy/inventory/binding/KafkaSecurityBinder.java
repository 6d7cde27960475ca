package io.convoy.inventory.binding;

import io.convoy.base.SecretReference;
import io.convoy.inventory.file.ProblemCollector;
import io.convoy.inventory.model.KafkaSecurity;
import io.convoy.inventory.model.KafkaSecurity.Mechanism;
import io.convoy.inventory.model.KafkaSecurity.Protocol;
import io.convoy.inventory.model.KafkaSecurity.Store;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Binds the authentication and encryption keys in the {@code access} section of a Kafka cluster. */
final class KafkaSecurityBinder {

    private static final String PROTOCOL = "securityProtocol";
    private static final String MECHANISM = "saslMechanism";
    private static final String PASSWORD_SUFFIX = "Password";
    private static final List<String> STORE_KEYS =
            List.of("trustStore", "trustStorePassword", "keyStore", "keyStorePassword");

    static final List<String> KEYS =
            Stream.concat(Stream.of(PROTOCOL, MECHANISM), STORE_KEYS.stream()).toList();

    private final ProblemCollector problems;

    KafkaSecurityBinder(ProblemCollector problems) {
        this.problems = problems;
    }

    /** Returns the security settings; empty if none of their keys is set, or if they are invalid. */
    Optional<KafkaSecurity> bind(FieldReader access) {
        return KEYS.stream().noneMatch(access::has)
                ? Optional.empty()
                : bindProtocol(access).flatMap(protocol -> bindForProtocol(protocol, access));
    }

    private static Optional<Protocol> bindProtocol(FieldReader access) {
        return access.has(PROTOCOL)
                ? access.readOptional(PROTOCOL, Protocol::parse)
                : Optional.of(KafkaSecurity.NONE.protocol());
    }

    private Optional<KafkaSecurity> bindForProtocol(Protocol protocol, FieldReader access) {
        Optional<Mechanism> mechanism = bindMechanism(protocol, access);
        if (!protocol.usesTls()) {
            STORE_KEYS.forEach(key -> reportIfPresent(key, access, "SSL and SASL_SSL"));
        }
        Optional<Store> trustStore = bindStore("trustStore", access);
        Optional<Store> keyStore = bindStore("keyStore", access);
        return access.hasNoProblems()
                ? Optional.of(new KafkaSecurity(protocol, mechanism, trustStore, keyStore))
                : Optional.empty();
    }

    private Optional<Mechanism> bindMechanism(Protocol protocol, FieldReader access) {
        if (!protocol.usesSasl()) {
            reportIfPresent(MECHANISM, access, "SASL_PLAINTEXT and SASL_SSL");
            return Optional.empty();
        }
        if (!access.has("credentials")) {
            problems.add(access.place(), "'credentials' is missing: a SASL login needs a user and a password");
        }
        return access.readRequired(MECHANISM, Mechanism::parse);
    }

    private void reportIfPresent(String key, FieldReader access, String applicableProtocols) {
        access.findItem(key)
                .ifPresent(item -> problems.add(
                        item.place(),
                        "'" + key + "' is for " + PROTOCOL + " " + applicableProtocols
                                + ": remove it, or correct the protocol"));
    }

    Optional<Store> bindStore(String key, FieldReader access) {
        Optional<SecretReference> password = access.readOptional(key + PASSWORD_SUFFIX, SecretReference::new);
        if (!access.has(key)) {
            access.findItem(key + PASSWORD_SUFFIX)
                    .ifPresent(item -> problems.add(
                            item.place(),
                            "'" + key + PASSWORD_SUFFIX + "' belongs to a '" + key + "', which is missing"));
        }
        return access.readOptional(key, text -> new Store(new SecretReference(text), password));
    }
}
