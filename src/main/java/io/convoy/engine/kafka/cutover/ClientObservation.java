package io.convoy.engine.kafka.cutover;

import io.convoy.engine.kafka.clients.ClientNames;
import io.convoy.inventory.applications.ObservedClient;
import io.convoy.migration.execution.notes.StepObjection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One indication that a Kafka client still has the old brokers in its bootstrap list.
 *
 * @param name the name under which the client is reported and can be exempted
 * @param description a phrase that tells the operator what was observed
 */
record ClientObservation(String name, Kind kind, String description, ObservedClient client) {

    private static final int MAX_OBJECTIONS = 100;
    private static final int MAX_DESCRIPTIONS = 20;

    /**
     * The kinds of indication.
     *
     * <ul>
     * <li>{@code NOT_RESTARTED}: the client has been running since before clients were asked to switch.
     * <li>{@code SENDS_REQUESTS}: the latest poll saw it send requests to an old broker.
     * <li>{@code SENT_REQUESTS}: only an earlier poll did.
     * <li>{@code REJOINED}: a consumer has a new member id, but may have only rejoined its group without a restart.
     * <li>{@code UNTRACEABLE}: a restart cannot be observed, because the producer has no idempotence or its topics are gone.
     * </ul>
     */
    enum Kind {
        NOT_RESTARTED,
        SENDS_REQUESTS,
        SENT_REQUESTS,
        REJOINED,
        UNTRACEABLE;

        /**
         * Returns whether an observation of this kind stops being reported once the client is restarted with the new
         * bootstrap list.
         */
        boolean isTransient() {
            return this == NOT_RESTARTED || this == SENDS_REQUESTS;
        }

        boolean isRequest() {
            return this == SENDS_REQUESTS || this == SENT_REQUESTS;
        }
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
