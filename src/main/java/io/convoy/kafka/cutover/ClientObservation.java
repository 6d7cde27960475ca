package io.convoy.kafka.cutover;

import io.convoy.execution.notes.StepObjection;
import io.convoy.kafka.clients.ClientNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One reason to think that a client still has the old brokers in its bootstrap list. */
record ClientObservation(String name, Kind kind, String description) {

    private static final int MOST_OBJECTIONS = 100;
    private static final int MOST_DESCRIPTIONS = 20;

    enum Kind {
        NOT_RESTARTED,
        SENDS_REQUESTS,
        SENT_REQUESTS,
        REJOINED,
        UNTRACEABLE;

        /** Tells whether the observation ends by itself when the client is restarted with the new list. */
        boolean isTransient() {
            return this == NOT_RESTARTED || this == SENDS_REQUESTS;
        }

        boolean isRequest() {
            return this == SENDS_REQUESTS || this == SENT_REQUESTS;
        }
    }

    /** Returns one objection for each of the first clients. The others follow when these are gone or waived. */
    static List<StepObjection> toObjections(List<ClientObservation> observations) {
        return groupByClient(observations).entrySet().stream()
                .limit(MOST_OBJECTIONS)
                .map(client -> StepObjection.waivable(ClientNames.TYPE, client.getKey(), describe(client.getValue())))
                .toList();
    }

    static Map<String, List<ClientObservation>> groupByClient(List<ClientObservation> observations) {
        return observations.stream()
                .collect(Collectors.groupingBy(ClientObservation::name, LinkedHashMap::new, Collectors.toList()));
    }

    static String describe(List<ClientObservation> observations) {
        int more = observations.size() - MOST_DESCRIPTIONS;
        return observations.stream()
                .limit(MOST_DESCRIPTIONS)
                .map(ClientObservation::description)
                .collect(Collectors.joining("; ", "", more > 0 ? " and " + more + " more" : ""));
    }
}
