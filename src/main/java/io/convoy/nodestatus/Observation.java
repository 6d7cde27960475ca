package io.convoy.nodestatus;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The result of one probe of a cluster.
 *
 * @param asOf when the probe started, or empty if the cluster was never probed
 * @param failure why the probe failed, if it did
 * @param nodes the observed nodes, or the previously known ones after a failure
 */
record Observation(Optional<Instant> asOf, Optional<String> failure, List<NodeStatus> nodes) {

    static final Observation NONE = new Observation(Optional.empty(), Optional.empty(), List.of());

    Observation {
        nodes = List.copyOf(nodes);
    }

    static Observation of(Instant asOf, List<NodeStatus> nodes) {
        return new Observation(Optional.of(asOf), Optional.empty(), nodes);
    }

    static Observation failed(Instant asOf, String why, List<NodeStatus> nodes) {
        return new Observation(Optional.of(asOf), Optional.of(why), nodes);
    }

    boolean isFresh(Instant now, Duration timeToLive) {
        return asOf.filter(seen -> !seen.plus(timeToLive).isBefore(now)).isPresent();
    }
}
