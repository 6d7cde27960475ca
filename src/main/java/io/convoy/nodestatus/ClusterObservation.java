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
record ClusterObservation(Optional<Instant> asOf, Optional<String> failure, List<NodeStatus> nodes) {

    static final ClusterObservation NONE = new ClusterObservation(Optional.empty(), Optional.empty(), List.of());

    ClusterObservation {
        nodes = List.copyOf(nodes);
    }

    static ClusterObservation of(Instant asOf, List<NodeStatus> nodes) {
        return new ClusterObservation(Optional.of(asOf), Optional.empty(), nodes);
    }

    static ClusterObservation ofFailure(Instant asOf, String reason, List<NodeStatus> nodes) {
        return new ClusterObservation(Optional.of(asOf), Optional.of(reason), nodes);
    }

    boolean isFresh(Instant now, Duration timeToLive) {
        return asOf.filter(probedAt -> !probedAt.plus(timeToLive).isBefore(now)).isPresent();
    }
}
