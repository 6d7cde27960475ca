package io.convoy.inventory.binding;

import io.convoy.base.SecretReference;
import io.convoy.inventory.file.Problems;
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
    private static final String PASSWORD = "Password";
    private static final List<String> STORE_KEYS =
            List.of("trustStore", "trustStorePassword", "keyStore", "keyStorePassword");

    static final List<String> KEYS =
            Stream.concat(Stream.of(PROTOCOL, MECHANISM), STORE_KEYS.stream()).toList();

    private final Problems problems;

    KafkaSecurityBinder(Problems problems) {
        this.problems = problems;
    }

    /** Returns the security settings; empty if none of their keys is set, or if they are invalid. */
    Optional<KafkaSecurity> bind(Fields access) {
        return KEYS.stream().noneMatch(access::has)
                ? Optional.empty()
                : protocol(access).flatMap(it -> of(it, access));
    }

    private static Optional<Protocol> protocol(Fields access) {
        return access.has(PROTOCOL)
                ? access.optional(PROTOCOL, Protocol::parse)
                : Optional.of(KafkaSecurity.NONE.protocol());
    }

    private Optional<KafkaSecurity> of(Protocol protocol, Fields access) {
        Optional<Mechanism> mechanism = mechanism(protocol, access);
        if (!protocol.encrypts()) {
            STORE_KEYS.forEach(key -> misplaced(key, access, "SSL and SASL_SSL"));
        }
        Optional<Store> trustStore = store("trustStore", access);
        Optional<Store> keyStore = store("keyStore", access);
        return access.sound()
                ? Optional.of(new KafkaSecurity(protocol, mechanism, trustStore, keyStore))
                : Optional.empty();
    }

    private Optional<Mechanism> mechanism(Protocol protocol, Fields access) {
        if (!protocol.logsIn()) {
            misplaced(MECHANISM, access, "SASL_PLAINTEXT and SASL_SSL");
            return Optional.empty();
        }
        if (!access.has("credentials")) {
            problems.add(access.place(), "'credentials' is missing: a SASL login needs a user and a password");
        }
        return access.required(MECHANISM, Mechanism::parse);
    }

    private void misplaced(String key, Fields access, String protocols) {
        access.item(key)
                .ifPresent(item -> problems.add(
                        item.place(),
                        "'" + key + "' is for " + PROTOCOL + " " + protocols + ": remove it, or correct the protocol"));
    }

    Optional<Store> store(String key, Fields access) {
        Optional<SecretReference> password = access.optional(key + PASSWORD, SecretReference::new);
        if (!access.has(key)) {
            access.item(key + PASSWORD)
                    .ifPresent(item -> problems.add(
                            item.place(), "'" + key + PASSWORD + "' belongs to a '" + key + "', which is missing"));
        }
        return access.optional(key, text -> new Store(new SecretReference(text), password));
    }
}
