package io.convoy.inventory.binding;

import io.convoy.base.SecretReference;
import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Numbers;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Kind;
import io.convoy.inventory.model.Route;
import io.convoy.inventory.model.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Binds the {@code access} section of a cluster. A literal secret in place of a secret reference is rejected, and the
 * message does not quote it.
 */
final class AccessBinder {

    private static final List<String> KEYS = List.of("contactPoints", "credentials", "jmx");
    private static final List<String> KAFKA_KEYS =
            Stream.concat(KEYS.stream(), KafkaSecurityBinder.KEYS.stream()).toList();
    private static final List<String> CASSANDRA_KEYS = Stream.of(
                    KEYS, RouteBinder.TLS_KEYS, List.of(RouteBinder.TRANSLATION, KubernetesBinder.KEY, "reaper"))
            .flatMap(List::stream)
            .toList();
    private static final List<String> REAPER_KEYS = List.of("url", "credentials");
    private static final List<String> JMX_KEYS = Stream.of(List.of("port", "credentials"), RouteBinder.TLS_KEYS)
            .flatMap(List::stream)
            .toList();
    private static final List<String> CASSANDRA_JMX_KEYS =
            Stream.concat(JMX_KEYS.stream(), Stream.of("command")).toList();

    private final Problems problems;

    AccessBinder(Problems problems) {
        this.problems = problems;
    }

    Optional<Access> bind(Item item, Optional<Kind> kind) {
        boolean isKafka = kind.isEmpty() || kind.get() == Kind.KAFKA;
        return Fields.of(item, problems, isKafka ? KAFKA_KEYS : CASSANDRA_KEYS)
                .map(access -> new Access(
                        endpoints(access, "contactPoints"),
                        access.optional("credentials", SecretReference::new),
                        access.item("jmx").flatMap(jmx -> jmx(jmx, isKafka)),
                        isKafka ? new KafkaSecurityBinder(problems).bind(access) : Optional.empty(),
                        isKafka ? Route.PLAIN : new RouteBinder(problems).bind(access),
                        isKafka
                                ? Optional.empty()
                                : access.item(KubernetesBinder.KEY).flatMap(new KubernetesBinder(problems)::bind),
                        isKafka ? Optional.empty() : access.item("reaper").flatMap(this::reaper)));
    }

    List<Endpoint> endpoints(Fields fields, String key) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (Item item : fields.list(key)) {
            endpoint(item).ifPresent(endpoints::add);
        }
        return endpoints;
    }

    private Optional<Endpoint> endpoint(Item item) {
        if (!(item instanceof Scalar scalar)) {
            problems.add(item.place(), "Found " + item.description() + ": write host:port");
            return Optional.empty();
        }
        return problems.attempt(item.place(), () -> Endpoint.parse(scalar.text().strip()));
    }

    private Optional<Access.Reaper> reaper(Item item) {
        return Fields.of(item, problems, REAPER_KEYS).flatMap(reaper -> {
            Optional<SecretReference> credentials = reaper.optional("credentials", SecretReference::new);
            return reaper.required("url", text -> new Access.Reaper(text, credentials));
        });
    }

    private Optional<Access.Jmx> jmx(Item item, boolean isKafka) {
        return Fields.of(item, problems, isKafka ? JMX_KEYS : CASSANDRA_JMX_KEYS)
                .map(jmx -> new Access.Jmx(
                        jmx.optional("port", Numbers::port).orElse(Access.Jmx.DEFAULT_PORT),
                        jmx.optional("credentials", SecretReference::new),
                        new RouteBinder(problems).tls(jmx),
                        jmx.optional("command", Words::word)));
    }
}
