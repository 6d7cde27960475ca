package io.convoy.inventory.binding;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Mapping;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.KafkaSecurity.Protocol;
import io.convoy.inventory.model.Route;
import io.convoy.inventory.model.Route.Tls;
import io.convoy.inventory.model.Words;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Binds the TLS settings for CQL and JMX connections, which use the same keys as Kafka's, and the address translation
 * for Cassandra nodes.
 */
final class RouteBinder {

    static final String TRANSLATION = "addressTranslation";

    private static final String PROTOCOL = "securityProtocol";
    private static final String NAMES = "hostnameValidation";

    static final List<String> TLS_KEYS =
            List.of(PROTOCOL, "trustStore", "trustStorePassword", "keyStore", "keyStorePassword", NAMES);

    private final Problems problems;

    RouteBinder(Problems problems) {
        this.problems = problems;
    }

    Route bind(Fields access) {
        Optional<Tls> tls = tls(access);
        return access.item(TRANSLATION)
                .flatMap(item -> problems.attempt(item.place(), () -> new Route(tls, addresses(item))))
                .orElseGet(() -> new Route(tls, Map.of()));
    }

    /** Returns the TLS settings; empty if connections are not encrypted or the protocol is invalid. */
    Optional<Tls> tls(Fields fields) {
        Optional<Protocol> protocol = fields.optional(PROTOCOL, RouteBinder::protocol);
        if (protocol.filter(Protocol::encrypts).isPresent()) {
            KafkaSecurityBinder stores = new KafkaSecurityBinder(problems);
            return Optional.of(new Tls(
                    stores.store("trustStore", fields),
                    stores.store("keyStore", fields),
                    fields.optional(NAMES, Words::yesOrNo).orElse(true)));
        }
        if (protocol.isPresent() || !fields.has(PROTOCOL)) {
            TLS_KEYS.stream()
                    .filter(key -> !key.equals(PROTOCOL))
                    .flatMap(key -> fields.item(key).stream())
                    .findFirst()
                    .ifPresent(item -> problems.add(
                            item.place(),
                            "This is for encrypted connections: add '" + PROTOCOL + ": SSL', or remove it"));
        }
        return Optional.empty();
    }

    private static Protocol protocol(String text) {
        Protocol protocol = Protocol.parse(text);
        if (protocol.logsIn()) {
            throw new IllegalArgumentException(
                    "The login does not depend on the protocol here: write SSL or PLAINTEXT, and 'credentials'");
        }
        return protocol;
    }

    private static Map<String, String> addresses(Item item) {
        Map<String, String> addresses = new LinkedHashMap<>();
        if (item instanceof Mapping mapping) {
            mapping.entries().forEach((theirs, entry) -> {
                if (entry.value() instanceof Scalar ours) {
                    addresses.put(theirs, ours.text().strip());
                }
            });
        }
        if (!(item instanceof Mapping mapping)
                || addresses.size() < mapping.entries().size()) {
            throw new IllegalArgumentException(
                    "Write the nodes' own addresses as keys, and those that Convoy reaches as values");
        }
        return addresses;
    }
}
