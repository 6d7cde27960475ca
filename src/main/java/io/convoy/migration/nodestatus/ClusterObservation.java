package io.convoy.migration.nodestatus;

import com.fasterxml.jackson.annotation.JsonInclude;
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
 * @param simulated true if the nodes are simulated, and otherwise empty. An empty value is left out of the stored JSON,
 *     so that older Convoy releases, which do not know the field, can still parse it.
 * @param schemaObstacle why schema changes would fail even if all nodes are available; also left out if it is empty
 */
record ClusterObservation(
        Optional<Instant> asOf,
        Optional<String> failure,
        List<NodeStatus> nodes,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Boolean> simulated,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> schemaObstacle) {

    static final ClusterObservation NONE =
            new ClusterObservation(Optional.empty(), Optional.empty(), List.of(), Optional.empty(), Optional.empty());

    ClusterObservation {
        nodes = List.copyOf(nodes);
    }

    static ClusterObservation of(Instant asOf, List<NodeStatus> nodes) {
        return new ClusterObservation(Optional.of(asOf), Optional.empty(), nodes, Optional.empty(), Optional.empty());
    }

    static ClusterObservation ofFailure(Instant asOf, String reason, List<NodeStatus> nodes) {
        return new ClusterObservation(
                Optional.of(asOf), Optional.of(reason), nodes, Optional.empty(), Optional.empty());
    }

    ClusterObservation asSimulated() {
        return new ClusterObservation(asOf, failure, nodes, Optional.of(true), schemaObstacle);
    }

    ClusterObservation withSchemaObstacle(Optional<String> obstacle) {
        return new ClusterObservation(asOf, failure, nodes, simulated, obstacle);
    }

    boolean isFresh(Instant now, Duration timeToLive) {
        return asOf.filter(probedAt -> !probedAt.plus(timeToLive).isBefore(now)).isPresent();
    }
}
