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
record RequestLog(Map<String, Counters> counters, Map<String, Sighting> sightings) {

    static final RequestLog EMPTY = new RequestLog(Map.of(), Map.of());

    /** A broker deletes a counter after an hour without requests. It checks for that every 30 seconds. */
    private static final Duration COUNTER_LIFETIME = Duration.ofMinutes(62);

    record Counters(Instant readAt, Set<String> clients) {

        /**
         * Returns whether a counter that exists now for the client proves that it sent a request after this reading.
         */
        boolean isNew(String client, Instant now) {
            return !clients.contains(client) || readAt.plus(COUNTER_LIFETIME).isBefore(now);
        }
    }

    /** The first and the last poll that saw requests of one client. */
    record Sighting(List<String> brokers, Instant first, Instant last) {

        Sighting merge(Sighting later) {
            return new Sighting(
                    Stream.concat(brokers.stream(), later.brokers.stream())
                            .distinct()
                            .sorted()
                            .toList(),
                    first,
                    later.last);
        }
    }

    RequestLog next(RequestSample sample, Instant now) {
        Map<String, Counters> readings = new TreeMap<>(counters);
        Map<String, Sighting> seen = new TreeMap<>(sightings);
        sample.counters().forEach((broker, clients) -> {
            Counters earlier = readings.put(broker, new Counters(now, Set.copyOf(clients.keySet())));
            clients.forEach((client, isRecent) -> {
                if (isRecent || (earlier != null && earlier.isNew(client, now))) {
                    seen.merge(client, new Sighting(List.of(broker), now, now), Sighting::merge);
                }
            });
        });
        return new RequestLog(readings, seen);
    }
}
