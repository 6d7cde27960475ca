package io.convoy.engine.kafka.cutover;

import io.convoy.common.base.Texts;
import io.convoy.engine.kafka.clients.ClientNames;
import io.convoy.inventory.applications.ObservedClient;
import io.convoy.migration.execution.notes.StepObjection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One reason why a Kafka client is not known to have changed its bootstrap list.
 *
 * @param name the name under which the client is reported and can be exempted
 * @param description a phrase that tells the operator what was observed
 */
record ClientObservation(String name, Kind kind, String description, ObservedClient client) {

    private static final int MAX_OBJECTIONS = 100;
    private static final int MAX_DESCRIPTIONS = 20;

    enum Kind {
        /** The client has been running since before it was asked to switch. Only this is an objection. */
        NOT_RESTARTED,
        /** A correct client can look the same. */
        UNKNOWN
    }

    static ClientObservation ofNotRestarted(String name, ObservedClient client) {
        return new ClientObservation(name, Kind.NOT_RESTARTED, client.description() + " has not restarted", client);
    }

    boolean isNotRestarted() {
        return kind == Kind.NOT_RESTARTED;
    }

    static String describeNames(List<ClientObservation> observations) {
        return Texts.abbreviateList(
                observations.stream().map(ClientObservation::name).distinct().toList(), MAX_DESCRIPTIONS);
    }

    /**
     * Converts the observations into reasons to hold back the step, one per client and at most {@link #MAX_OBJECTIONS}.
     * Further clients are reported later, as the listed ones leave the old brokers or are exempted by an operator.
     */
    static List<StepObjection> toObjections(List<ClientObservation> observations) {
        return groupByClient(observations).entrySet().stream()
                .limit(MAX_OBJECTIONS)
                .map(client ->
                        StepObjection.waivable(ClientNames.TYPE, client.getKey(), describeAll(client.getValue())))
                .toList();
    }

    /** Also objects if the producers could not be read. */
    static List<StepObjection> toObjections(List<ClientObservation> observations, Optional<String> producerFailure) {
        return Stream.concat(
                        toObjections(observations).stream(),
                        producerFailure.stream()
                                .map(failure -> StepObjection.waivable(
                                        ClientNames.TYPE, "(unobserved)", "Convoy cannot see all clients: " + failure)))
                .toList();
    }

    static Map<String, List<ClientObservation>> groupByClient(List<ClientObservation> observations) {
        return observations.stream()
                .collect(Collectors.groupingBy(ClientObservation::name, LinkedHashMap::new, Collectors.toList()));
    }

    static String describeAll(List<ClientObservation> observations) {
        int omitted = observations.size() - MAX_DESCRIPTIONS;
        return observations.stream()
                .limit(MAX_DESCRIPTIONS)
                .map(ClientObservation::description)
                .collect(Collectors.joining("; ", "", omitted > 0 ? " and " + omitted + " more" : ""));
    }
}
