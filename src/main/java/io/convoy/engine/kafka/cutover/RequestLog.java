package io.convoy.engine.kafka.cutover;

import io.convoy.engine.kafka.clients.RequestSample;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records every client that was seen to send a request to an old broker. Entries are never removed, because a client
 * that restarts with the old bootstrap list may contact an old broker only once, yet still depends on it.
 *
 * @param counters for each broker, the clients that had a request metric at the latest reading
 * @param sightings when and where each client's requests were seen, by client name
 * @param inconclusive further senders, which only 0.4.0 and older have stored apart
 */
record RequestLog(
        Map<String, BrokerCounters> counters,
        Map<String, ClientSighting> sightings,
        Optional<Set<String>> inconclusive) {

    static final RequestLog EMPTY = new RequestLog(Map.of(), Map.of(), Optional.empty());

    /**
     * The longest time for which a broker keeps a client's request metric after its last request. The broker expires
     * the metric after an hour and checks for that every 30 seconds; the rest is a margin.
     */
    private static final Duration COUNTER_LIFETIME = Duration.ofMinutes(62);

    /** One reading of a broker. */
    record BrokerCounters(Instant readAt, Set<String> clients) {

        /**
         * Returns whether a request metric that the broker has now for the client proves a request since {@code
         * readAt}. It does if the client had no metric at {@code readAt}, or if the metric from that time would have
         * expired by now.
         */
        boolean provesNewRequest(String client, Instant now) {
            return !clients.contains(client) || readAt.plus(COUNTER_LIFETIME).isBefore(now);
        }
    }

    /**
     * The old brokers at which one client's requests were seen, with the times of the first and the last poll that saw
     * them.
     */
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

    /** Returns whether a client has only a metric from before the first reading, so that its next request creates none. */
    boolean hasIdleCounter() {
        return counters.values().stream()
                .flatMap(broker -> broker.clients().stream())
                .anyMatch(client -> !sightings.containsKey(client));
    }

    Stream<String> findSenders() {
        return Stream.concat(sightings.keySet().stream(), inconclusive.stream().flatMap(Set::stream))
                .distinct();
    }

    RequestLog update(RequestSample sample, Instant now) {
        Map<String, BrokerCounters> readings = new TreeMap<>(counters);
        Map<String, ClientSighting> newSightings = new TreeMap<>(sightings);
        sample.counters().forEach((broker, clients) -> {
            BrokerCounters current = new BrokerCounters(now, Set.copyOf(clients.keySet()));
            BrokerCounters previous = counters.getOrDefault(broker, current);
            clients.forEach((client, isRecent) -> {
                if (isRecent || previous.provesNewRequest(client, now)) {
                    newSightings.merge(client, new ClientSighting(List.of(broker), now, now), ClientSighting::merge);
                }
            });
            readings.put(broker, current);
        });
        return new RequestLog(readings, newSightings, inconclusive);
    }
}
