package io.convoy.kafka.clients;

import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.Waiver;
import io.convoy.execution.run.StepContext;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the names by which Convoy reports Kafka's clients. An operator waives a client as {@code client:NAME}. */
public final class ClientNames {

    public static final String TYPE = "client";

    private static final String USER_PREFIX = "user=";
    private static final String NO_CLIENT_ID = "(none)";

    private ClientNames() {}

    static String ofClientId(String clientId) {
        return clientId.isEmpty() ? NO_CLIENT_ID : clientId;
    }

    /**
     * Returns the name for all clients of a user with a request quota. Brokers count them together, without their
     * client ids.
     */
    static String ofUser(String user) {
        return USER_PREFIX + user;
    }

    static String ofProducerId(long producerId) {
        return "producer-id=" + producerId;
    }

    static String ofTransactionalId(String transactionalId) {
        return "transactional-id=" + transactionalId;
    }

    /**
     * Returns the name for producers without idempotence, which can be identified only by the topic that they write to.
     */
    public static String ofTopic(String topic) {
        return "topic=" + topic;
    }

    public static boolean isUser(String name) {
        return name.startsWith(USER_PREFIX);
    }

    /** Lists the clients that the inventory or an operator has waived. */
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
