package io.convoy.kafka.cutover;

import io.convoy.kafka.clients.RequestSample;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records every client that was seen to send a request to an old broker. A client that restarts with the old bootstrap
 * list contacts an old broker only once, so no sighting is ever removed.
 *
 * @param counters the latest request counters of each broker
 * @param sightings the sightings by client name
 */
record RequestLog(Map<String, BrokerCounters> counters, Map<String, ClientSighting> sightings) {

    static final RequestLog EMPTY = new RequestLog(Map.of(), Map.of());

    /** A broker deletes a counter after an hour without requests. It checks for that every 30 seconds. */
    private static final Duration COUNTER_LIFETIME = Duration.ofMinutes(62);

    record BrokerCounters(Instant readAt, Set<String> clients) {

        /**
         * Returns whether a counter that exists now for the client proves that it sent a request after this reading.
         */
        boolean provesNewRequest(String client, Instant now) {
            return !clients.contains(client) || readAt.plus(COUNTER_LIFETIME).isBefore(now);
        }
    }

    /** The first and the last poll that saw requests of one client. */
    record ClientSighting(List<String> brokers, Instant first, Instant last) {

        ClientSighting merge(ClientSighting later) {
            return new ClientSighting(
                    Stream.concat(brokers.stream(), later.brokers.stream())
                            .distinct()
                            .sorted()
                            .toList(),
                    first,
                    later.last);
        }
    }

    RequestLog update(RequestSample sample, Instant now) {
        Map<String, BrokerCounters> readings = new TreeMap<>(counters);
        Map<String, ClientSighting> newSightings = new TreeMap<>(sightings);
        sample.counters().forEach((broker, clients) -> {
            BrokerCounters previous = readings.put(broker, new BrokerCounters(now, Set.copyOf(clients.keySet())));
            clients.forEach((client, isRecent) -> {
                if (isRecent || (previous != null && previous.provesNewRequest(client, now))) {
                    newSightings.merge(client, new ClientSighting(List.of(broker), now, now), ClientSighting::merge);
                }
            });
        });
        return new RequestLog(readings, newSightings);
    }
}
