package io.convoy.kafka.clients;

import java.util.List;
import java.util.Map;

/**
 * The request counters of the old brokers at one poll.
 *
 * @param counters for each broker, the clients that have a counter there, each mapped to whether it sent a request in
 *     the last ten seconds
 * @param failures the reasons why the counters may be incomplete
 */
public record RequestSample(Map<String, Map<String, Boolean>> counters, List<String> failures) {

    static RequestSample failed(String reason) {
        return new RequestSample(Map.of(), List.of(reason));
    }
}
