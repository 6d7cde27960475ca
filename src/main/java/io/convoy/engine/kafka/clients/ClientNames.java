package io.convoy.engine.kafka.clients;

import io.convoy.inventory.applications.ObservedClient;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.StepContext;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the names under which Convoy reports a Kafka cluster's clients. An operator uses such a name, in the form
 * {@code client:NAME}, to exempt a client from the checks that would otherwise make the migration wait for it.
 */
public final class ClientNames {

    /**
     * The prefix in {@code client:NAME}, the form in which an operator names a client to exempt it from the migration's
     * checks.
     */
    public static final String TYPE = "client";

    private static final String USER_PREFIX = "user=";
    private static final String PRODUCER_ID_PREFIX = "producer-id=";
    private static final String TRANSACTIONAL_ID_PREFIX = "transactional-id=";
    private static final String NO_CLIENT_ID = "(none)";

    private ClientNames() {}

    static String ofClientId(String clientId) {
        return clientId.isEmpty() ? NO_CLIENT_ID : clientId;
    }

    /**
     * Returns the name that stands for all clients of a Kafka user. If a user has a request quota, brokers count its
     * clients' requests together, so Convoy cannot report them by client id.
     */
    static String ofUser(String user) {
        return USER_PREFIX + user;
    }

    public static String ofProducerId(long producerId) {
        return PRODUCER_ID_PREFIX + producerId;
    }

    /** Returns the number in {@code client:producer-id=N}. */
    public static Optional<String> findProducerId(String waiverName) {
        return findAfter(TYPE + ":" + PRODUCER_ID_PREFIX, waiverName);
    }

    public static boolean isProducerId(String name) {
        return name.startsWith(PRODUCER_ID_PREFIX);
    }

    static String ofTransactionalId(String transactionalId) {
        return TRANSACTIONAL_ID_PREFIX + transactionalId;
    }

    static Optional<String> findTransactionalId(String name) {
        return findAfter(TRANSACTIONAL_ID_PREFIX, name);
    }

    /** Converts a name from the brokers' request metrics, which is a client id or a user. */
    public static ObservedClient toObservedClient(String name) {
        return ObservedClient.ofConnection(
                "client " + name, findAfter(USER_PREFIX, name), isUser(name) ? Optional.empty() : Optional.of(name));
    }

    private static Optional<String> findAfter(String prefix, String name) {
        return name.startsWith(prefix) ? Optional.of(name.substring(prefix.length())) : Optional.empty();
    }

    /**
     * Returns the name for producers without idempotence, which can be identified only by the topic that they write to.
     */
    public static String ofTopic(String topic) {
        return "topic=" + topic;
    }

    /** Returns whether the name was built by {@code ofUser}, and so stands for all clients of one Kafka user. */
    private static boolean isUser(String name) {
        return name.startsWith(USER_PREFIX);
    }

    /**
     * Returns the names of the Kafka clients that the migration need not wait for, because they were exempted in the
     * inventory's {@code target.waivers} or by an operator during the run.
     */
    public static Set<String> listWaived(StepContext context) {
        String prefix = TYPE + ":";
        Stream<String> byInventory =
                context.cluster().target().stream().flatMap(target -> target.waivers().keySet().stream());
        Stream<String> byOperators = Waiver.listIn(context.notes()).stream()
                .map(waiver -> waiver.objection().name());
        return Stream.concat(byInventory, byOperators)
                .filter(name -> name.startsWith(prefix) && StepObjections.isWaived(context, name))
                .map(name -> name.substring(prefix.length()))
                .collect(Collectors.toSet());
    }
}
